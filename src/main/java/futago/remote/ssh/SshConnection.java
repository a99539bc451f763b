package futago.remote.ssh;

import futago.remote.Forward;
import java.io.Closeable;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.connection.channel.direct.DirectConnection;
import net.schmizz.sshj.connection.channel.direct.Session;

/// An SSH connection to a node, together with the connections to its jump hosts.
final class SshConnection {
  private static final Duration DISCONNECT_TIMEOUT = Duration.ofSeconds(2);

  /// A server that leaves a session request unanswered for this long is silent. This is less than
  /// the timeout of a kill, so that the command after a failed kill does not wait again.
  private static final Duration SILENT_AFTER = Duration.ofSeconds(18);

  /// The jump hosts in order, followed by the node.
  private final List<SSHClient> hops;

  /// Set by {@link #abort}, because SSHJ notices the closed socket only a moment later.
  private volatile boolean aborted;

  private volatile boolean silent;

  private final List<Session> sessions = new ArrayList<>();
  private int pendingSessions;
  private volatile boolean hasForwarded;

  SshConnection(List<SSHClient> hops) {
    this.hops = List.copyOf(hops);
  }

  /// Whether the connection is up, as far as the client knows.
  boolean isAlive() {
    return !aborted && node().isConnected();
  }

  /// Whether the connection is up, and its server is not overdue with an answer.
  boolean isResponsive() {
    return isAlive() && !silent;
  }

  /// Opens a session channel for one command, without starting anything on the node.
  Session startSession() throws IOException {
    CompletableFuture<Void> answered = unlessCompletedWithin(SILENT_AFTER, this::awaitAnswer);
    synchronized (this) {
      pendingSessions++;
    }
    try {
      Session session = node().startSession();
      synchronized (this) {
        sessions.removeIf(each -> !each.isOpen());
        sessions.add(session);
      }
      return session;
    } catch (IllegalStateException notConnected) {
      throw new IOException(notConnected.getMessage(), notConnected);
    } finally {
      answered.complete(null);
      synchronized (this) {
        pendingSessions--;
      }
    }
  }

  /// Marks the connection as silent until the server answers a keepalive. The deadline repeats that
  /// of SSHJ's keepalives, which never expires if they are blocked behind unsent data.
  private void awaitAnswer() {
    silent = true;
    CompletableFuture<Void> answered = unlessCompletedWithin(SshClients.DEAD_AFTER, this::abort);
    try {
      node()
          .getConnection()
          .sendGlobalRequest("keepalive@openssh.com", true, new byte[0])
          .retrieve();
    } catch (IOException rejectedOrDisconnected) {
      // Servers answer by rejecting the request, and isAlive reports a disconnect.
    } finally {
      answered.complete(null);
      silent = false;
    }
  }

  private static CompletableFuture<Void> unlessCompletedWithin(Duration timeout, Runnable overdue) {
    var awaited = new CompletableFuture<Void>();
    CompletableFuture<?> _ =
        awaited
            .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
            .exceptionallyAsync(
                _ -> {
                  overdue.run();
                  return null;
                },
                Thread::startVirtualThread);
    return awaited;
  }

  /// Closes the connection unless a command or a forward might be using it.
  ///
  /// @return whether it was closed
  synchronized boolean closeIfUnused() {
    if (hasForwarded || pendingSessions > 0 || sessions.stream().anyMatch(Session::isOpen)) {
      return false;
    }
    close();
    return true;
  }

  /// Opens a `direct-tcpip` channel, which the node forwards to the given host and port.
  DirectConnection openDirect(String host, int port) throws IOException {
    hasForwarded = true;
    try {
      return node().newDirectConnection(host, port);
    } catch (IllegalStateException notConnected) {
      throw new IOException(notConnected.getMessage(), notConnected);
    }
  }

  /// See {@link futago.remote.RemoteNode#reverseForward}.
  Forward reverseForward(String host, int port) throws IOException {
    hasForwarded = true;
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
  private void abort() {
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
