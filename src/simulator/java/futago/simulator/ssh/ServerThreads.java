package futago.simulator.ssh;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.sshd.common.util.threads.NoCloseExecutor;

/// The threads of an SSH server, which take work after it has stopped, too. Windows tells of the
/// end of a socket only then, and the library's own threads answer with a stack trace
/// (apache/mina-sshd#409). Any executor of another class the library wraps in one that refuses.
final class ServerThreads extends NoCloseExecutor {
  /// A thread without work ends by itself.
  private static final ExecutorService OF_ALL_SERVERS =
      Executors.newCachedThreadPool(
          Thread.ofPlatform().daemon().name("sshd-simulated-", 1).factory());

  ServerThreads() {
    super(OF_ALL_SERVERS);
  }

  @Override
  public void execute(Runnable work) {
    OF_ALL_SERVERS.execute(work);
  }
}
