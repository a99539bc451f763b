package futago.ui.settings;

import futago.operation.build.HostReport;
import futago.remote.RemoteException;
import futago.spec.NodeSpec;
import java.util.List;
import java.util.concurrent.Executor;

/// Tests the connection to each host on a separate thread.
///
/// @param inspector inspects a host; blocks
/// @param fxExecutor schedules a task on the JavaFX thread
public record HostTester(Inspector inspector, Executor fxExecutor) {
  /// Connects to a host, inspects it, and disconnects.
  @FunctionalInterface
  public interface Inspector {
    /// Inspects the host.
    ///
    /// @param position the host's position in the form
    /// @throws RemoteException if connecting or querying fails
    /// @throws InterruptedException if the calling thread was interrupted
    HostReport inspect(NodeSpec node, int position) throws RemoteException, InterruptedException;
  }

  /// Tests each node whose login fields are complete.
  void test(ConnectModel model) {
    List.of(0, 1).forEach(node -> model.login(node).ifPresent(login -> test(model, node, login)));
  }

  private void test(ConnectModel model, int node, NodeSpec login) {
    model.checked(node, new NodeCheck.Testing());
    Thread.ofPlatform()
        .daemon()
        .name("futago-test " + login.name())
        .start(
            () -> {
              NodeCheck check = check(login, node);
              fxExecutor.execute(() -> model.checked(node, check));
            });
  }

  private NodeCheck check(NodeSpec login, int node) {
    try {
      return new NodeCheck.Found(inspector.inspect(login, node));
    } catch (RemoteException e) {
      return new NodeCheck.Failed(List.of(e.userMessage(), e.remedy()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new NodeCheck.None();
    }
  }
}
