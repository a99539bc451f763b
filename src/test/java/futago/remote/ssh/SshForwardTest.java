package futago.remote.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Run;
import futago.remote.Forward;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests local port forwarding through a node.
@Timeout(60)
class SshForwardTest {
  private static final KeyPair HOST_KEY = TestKeys.ed25519();
  private static final KeyPair USER_KEY = TestKeys.ed25519();
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  @TempDir private Path home;
  private ServerSocket behind;
  private Thread echoing;
  private TestClient client;

  @BeforeEach
  void somethingBehindTheNode() throws IOException {
    client = new TestClient(home);
    TestKeys.save(USER_KEY, client.usualKey(), null);
    behind = new ServerSocket(0, 5, LOOPBACK);
    echoing = Thread.startVirtualThread(this::echo);
  }

  @AfterEach
  void nothingBehindTheNode() throws IOException {
    behind.close();
  }

  private void echo() {
    while (!behind.isClosed()) {
      try (Socket socket = behind.accept()) {
        socket.getInputStream().transferTo(socket.getOutputStream());
      } catch (IOException closed) {
        return;
      }
    }
  }

  private TestServer server() {
    return new TestServer(HOST_KEY).accepting(USER_KEY.getPublic());
  }

  @Test
  void aConnectionComesOutAtTheNode() throws Exception {
    try (TestServer server = server().forwarding().start();
        RemoteNode node = client.knowing(server, HOST_KEY).connect(server);
        Forward forward = node.forward("127.0.0.1", behind.getLocalPort())) {
      assertThat(server.forwarded()).isEmpty();
      assertThat(said("to and fro", forward.port())).isEqualTo("to and fro");
      assertThat(node.run(Run.asRoot("echo", "beside")).output()).isEqualTo("beside\n");
      // Runs last: after this much data, the test server might send another message for the closed
      // channel.
      assertThat(said("x".repeat(100_000), forward.port())).hasSize(100_000);
      assertThat(forward.lastError()).isEmpty();
    }
  }

  @Test
  void whatIsRefusedThereIsHungUpOnHereAndTheNextOneIsTriedAllTheSame() throws Exception {
    int port = behind.getLocalPort();
    try (TestServer server = server().forwarding().start();
        RemoteNode node = client.knowing(server, HOST_KEY).connect(server);
        Forward forward = node.forward("127.0.0.1", port)) {
      // Closing earlier would let the SSH server or the forward bind the same port.
      behind.close();
      // The port is released only after the thread blocked in accept() wakes up.
      echoing.join();
      assertThat(said("anybody?", forward.port())).isEmpty();
      assertThat(forward.lastError()).isPresent();
      behind = new ServerSocket(port, 5, LOOPBACK);
      Thread.startVirtualThread(this::echo);
      assertThat(said("now?", forward.port())).isEqualTo("now?");
      assertThat(forward.lastError()).isEmpty();
    }
  }

  @Test
  void aPortOnTheNodeLeadsBackHere() throws Exception {
    try (TestServer server = server().forwarding().start();
        RemoteNode node = client.knowing(server, HOST_KEY).connect(server);
        Forward forward = node.reverseForward("127.0.0.1", behind.getLocalPort())) {
      assertThat(said("from the node", forward.port())).isEqualTo("from the node");
    }
  }

  @Test
  void aDestinationThatRefusesClosesOnlyThatConnection() throws Exception {
    int closedPort;
    try (var unused = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      closedPort = unused.getLocalPort();
    }
    try (TestServer server = server().forwarding().start();
        RemoteNode node = client.knowing(server, HOST_KEY).connect(server);
        Forward refusing = node.reverseForward("127.0.0.1", closedPort);
        Forward working = node.reverseForward("127.0.0.1", behind.getLocalPort())) {
      assertThat(said("anybody?", refusing.port())).isEmpty();
      assertThat(refusing.lastError()).containsInstanceOf(ConnectException.class);
      assertThat(said("still here", working.port())).isEqualTo("still here");
    }
  }

  @Test
  void aServerThatForwardsNothingIsNamedAsTheReason() throws Exception {
    try (TestServer server = server().start();
        RemoteNode node = client.knowing(server, HOST_KEY).connect(server);
        Forward forward = node.forward("127.0.0.1", behind.getLocalPort())) {
      assertThat(said("hello", forward.port())).isEmpty();
      assertThat(forward.lastError())
          .hasValueSatisfying(why ->
              assertThat(why)
                  .isInstanceOfSatisfying(
                      RemoteException.class,
                      e ->
                          assertThat(e.userMessage().key()).isEqualTo("remote.forward-forbidden")));
    }
  }

  @Test
  void aNodeThatWasAwayIsConnectedToAgain() throws Exception {
    try (TestServer server = server().forwarding().start();
        RemoteNode node = client.knowing(server, HOST_KEY).connect(server);
        Forward forward = node.forward("127.0.0.1", behind.getLocalPort())) {
      assertThat(said("before", forward.port())).isEqualTo("before");
      server.cut();
      long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
      while (!said("after", forward.port()).equals("after")) {
        assertThat(System.nanoTime()).isLessThan(end);
      }
    }
  }

  @Test
  void closedItTakesNobodyAndEndsWhatPasses() throws Exception {
    try (TestServer server = server().forwarding().start();
        RemoteNode node = client.knowing(server, HOST_KEY).connect(server)) {
      Forward forward = node.forward("127.0.0.1", behind.getLocalPort());
      try (var passing = new Socket(LOOPBACK, forward.port())) {
        passing.getOutputStream().write('a');
        assertThat(passing.getInputStream().read()).isEqualTo('a');
        forward.close();
        assertThat(passing.getInputStream().read()).isEqualTo(-1);
      }
      // The port is released only after the thread blocked in accept() wakes up.
      long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
      while (isOpen(forward.port())) {
        assertThat(System.nanoTime()).isLessThan(end);
      }
    }
  }

  private static boolean isOpen(int port) {
    try (var socket = new Socket(LOOPBACK, port)) {
      return socket.isConnected();
    } catch (IOException refused) {
      return false;
    }
  }

  /// Sends the text and returns the echo, or an empty string if the connection was closed.
  private static String said(String text, int port) {
    try (var socket = new Socket(LOOPBACK, port)) {
      Thread.startVirtualThread(() -> {
        try {
          socket.getOutputStream().write(text.getBytes(UTF_8));
        } catch (IOException hungUp) {
          return;
        }
      });
      return new String(socket.getInputStream().readNBytes(text.length()), UTF_8);
    } catch (java.net.SocketException reset) {
      return "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
