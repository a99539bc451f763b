package futago.ui.frame;

import futago.log.DebugLog;
import futago.operation.build.Site;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import futago.ui.settings.TestResult;
import java.util.function.Consumer;

/// Connects to the hosts in the form and runs a test on them in the background.
record SiteTester(ConnectTask connectTask) {
  /// A test that needs both hosts.
  @FunctionalInterface
  interface Check {
    /// Runs the test. Blocks.
    TestResult run(Site site) throws RemoteException, InterruptedException;
  }

  /// @param done receives the result on the JavaFX thread
  void start(ClusterSpec spec, Check check, Consumer<TestResult> done) {
    Thread.ofPlatform()
        .daemon()
        .name("futago-test-settings")
        .start(() -> {
          TestResult result = resultOf(spec, check);
          connectTask.fxExecutor().execute(() -> done.accept(result));
        });
  }

  private TestResult resultOf(ClusterSpec spec, Check check) {
    try (Site site = connectTask.connector().site(spec)) {
      return check.run(site);
    } catch (ClusterConnector.NotOpenedException e) {
      return new TestResult(false, e.messages());
    } catch (RemoteException e) {
      return TestResult.failed(e.userMessage(), e.remedy());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return TestResult.failed();
    } catch (RuntimeException e) {
      return TestResult.failed(DebugLog.internalError(e));
    }
  }
}
