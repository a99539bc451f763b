package futago.remote.ssh;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/// A TCP relay on loopback that can hold back the data of its connections without closing them.
final class StallingRelay implements AutoCloseable {
  private final ServerSocket listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final AtomicInteger accepted = new AtomicInteger();
  private final CountDownLatch resumed = new CountDownLatch(1);
  private volatile int lastStalled;

  StallingRelay(int serverPort) throws IOException {
    Thread.startVirtualThread(() -> accept(serverPort));
  }

  int port() {
    return listening.getLocalPort();
  }

  /// Stalls the connections that exist now. Later ones work.
  void stallExisting() {
    lastStalled = accepted.get();
  }

  void resume() {
    resumed.countDown();
  }

  private void accept(int serverPort) {
    try {
      while (true) {
        Socket client = listening.accept();
        var server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
        int number = accepted.incrementAndGet();
        Thread.startVirtualThread(() -> pass(number, client, server));
        Thread.startVirtualThread(() -> pass(number, server, client));
      }
    } catch (IOException closed) {
      // The test is over.
    }
  }

  private void pass(int number, Socket from, Socket to) {
    try (from;
        to) {
      byte[] buffer = new byte[4096];
      int length;
      while ((length = from.getInputStream().read(buffer)) >= 0) {
        if (number <= lastStalled) {
          resumed.await();
        }
        to.getOutputStream().write(buffer, 0, length);
      }
    } catch (IOException | InterruptedException closed) {
      // One end has closed the connection.
    }
  }

  @Override
  public void close() throws IOException {
    resume();
    listening.close();
  }
}
