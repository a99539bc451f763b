package futago.simulator.ssh;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.sshd.common.util.threads.NoCloseExecutor;

/// An executor that still accepts tasks after its SSH server has stopped. A closed socket might be
/// reported only at that point, and MINA SSHD's own executor then prints a stack trace
/// (apache/mina-sshd#409). This class extends `NoCloseExecutor` because the library wraps any other
/// executor in one that rejects late tasks.
public final class ServerThreads extends NoCloseExecutor {
  /// Never needs a shutdown, because idle threads expire.
  private static final ExecutorService OF_ALL_SERVERS =
      Executors.newCachedThreadPool(
          Thread.ofPlatform().daemon().name("sshd-simulated-", 1).factory());

  public ServerThreads() {
    super(OF_ALL_SERVERS);
  }

  @Override
  public void execute(Runnable work) {
    OF_ALL_SERVERS.execute(work);
  }
}
