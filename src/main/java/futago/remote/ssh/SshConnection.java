package futago.remote.ssh;

import futago.remote.Forward;
import java.io.Closeable;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.connection.channel.direct.DirectConnection;
import net.schmizz.sshj.connection.channel.direct.Session;

/// An SSH connection to a node, together with the connections to its jump hosts.
final class SshConnection {
  private static final Duration DISCONNECT_TIMEOUT = Duration.ofSeconds(2);

  /// The jump hosts in order, followed by the node.
  private final List<SSHClient> hops;

  /// Set by {@link #abort}, because SSHJ notices the closed socket only a moment later.
  private volatile boolean aborted;

  SshConnection(List<SSHClient> hops) {
    this.hops = List.copyOf(hops);
  }

  /// Whether the connection is up, as far as the client knows.
  boolean isAlive() {
    return !aborted && node().isConnected();
  }

  /// Opens a session channel for one command, without starting anything on the node.
  Session startSession() throws IOException {
    try {
      return node().startSession();
    } catch (IllegalStateException notConnected) {
      throw new IOException(notConnected.getMessage(), notConnected);
    }
  }

  /// Opens a `direct-tcpip` channel, which the node forwards to the given host and port.
  DirectConnection openDirect(String host, int port) throws IOException {
    try {
      return node().newDirectConnection(host, port);
    } catch (IllegalStateException notConnected) {
      throw new IOException(notConnected.getMessage(), notConnected);
    }
  }

  /// See {@link futago.remote.RemoteNode#reverseForward}.
  Forward reverseForward(String host, int port) throws IOException {
    return new ReverseForward(node().getRemotePortForwarder(), host, port);
  }

  /// Disconnects gracefully, but waits only briefly: a dead server would block the disconnect for
  /// minutes.
  void close() {
    Thread disconnecting =
        Thread.startVirtualThread(() -> hops.reversed().forEach(SshConnection::disconnectQuietly));
    try {
      disconnecting.join(DISCONNECT_TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    abort();
  }

  /// Closes the socket immediately, which also unblocks all threads that are waiting on the
  /// connection.
  void abort() {
    aborted = true;
    for (SSHClient hop : hops) {
      // Only the first hop has a socket; the others are tunneled through it.
      Socket socket = hop.getSocket();
      if (socket != null) {
        closeQuietly(socket);
      }
    }
  }

  /// Closes a resource that might already be closed.
  static void closeQuietly(Closeable end) {
    try {
      end.close();
    } catch (IOException alreadyGone) {
      // Already closed.
      return;
    }
  }

  /// Disconnects a client in any state, ignoring errors.
  static void disconnectQuietly(SSHClient client) {
    try {
      client.disconnect();
    } catch (IOException | RuntimeException alreadyGone) {
      // Already disconnected.
      return;
    }
  }

  private SSHClient node() {
    return hops.getLast();
  }
}
