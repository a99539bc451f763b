package futago.ui.settings;

import futago.log.DebugLog;
import futago.operation.build.HostReport;
import futago.remote.RemoteException;
import futago.spec.NodeSpec;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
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

  /// Inspects a machine whose login fields are valid.
  ///
  /// @return completes on the JavaFX thread
  CompletableFuture<Void> test(ConnectModel model, int host) {
    NodeSpec login = model.login(host).orElseThrow();
    model.checked(host, new NodeCheck.Testing());
    Thread.Builder threads = Thread.ofPlatform().daemon().name("futago-test " + login.name());
    return CompletableFuture.supplyAsync(() -> check(login, host), threads::start)
        .exceptionally(failure -> new NodeCheck.Failed(List.of(DebugLog.internalError(failure))))
        .thenAcceptAsync(
            check -> {
              // The result says nothing about a login that was changed during the test.
              if (model.login(host).map(NodeSpec::ssh).equals(Optional.of(login.ssh()))) {
                model.checked(host, check);
              }
            },
            fxExecutor);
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
