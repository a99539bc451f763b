package futago.remote.ssh;

import futago.remote.RemoteException;
import futago.remote.RemoteException.Kind;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import net.schmizz.sshj.connection.channel.OpenFailException;
import net.schmizz.sshj.connection.channel.direct.Session;

/// The connections to one node; normally there is one. Operations and status polls share them, so
/// no command ever closes a connection that another one uses. If the connections are silent, or
/// have no free session (sshd_config(5), MaxSessions), another one is opened.
final class SshConnections {
  private final String node;
  private final Dialer dialer;
  private final List<SshConnection> connections = new CopyOnWriteArrayList<>();
  private final ReentrantLock dialing = new ReentrantLock();
  private volatile boolean closed;

  /// Connects and logs in.
  @FunctionalInterface
  interface Dialer {
    SshConnection dial() throws RemoteException;
  }

  /// Opens the first connection.
  SshConnections(String node, Dialer dialer) throws RemoteException {
    this.node = node;
    this.dialer = dialer;
    connections.add(dialer.dial());
  }

  /// Opens a session on the first connection that grants one. No command has been sent yet, so it
  /// is safe to try several. A failure on a new connection is final.
  Session openSession() throws RemoteException, IOException {
    return openSession(_ -> {});
  }

  /// Like [#openSession()], and reports the connection that has the session.
  Session openSession(Consumer<SshConnection> carrier) throws RemoteException, IOException {
    List<SshConnection> older = List.copyOf(connections);
    var tried = new HashSet<SshConnection>();
    while (true) {
      SshConnection connection = responsiveOrNew(tried);
      tried.add(connection);
      carrier.accept(connection);
      try {
        return connection.startSession();
      } catch (OpenFailException full) {
        // Commands that cannot be killed keep their sessions until the connection ends.
        if (connection.closeIfUnused() && !older.contains(connection)) {
          throw RemoteException.of(
              node, Kind.PROTOCOL, full, "remote.session-refused", ConnectErrors.reason(full));
        }
      } catch (IOException failure) {
        if (!older.contains(connection)) {
          throw failure;
        }
      }
    }
  }

  /// Returns a connection whose server answers, and connects if there is none.
  SshConnection responsiveOrNew() throws RemoteException, IOException {
    return responsiveOrNew(Set.of());
  }

  /// Like [#responsiveOrNew()], but fails immediately if another thread is already connecting.
  SshConnection withoutQueuing() throws RemoteException, IOException {
    if (dialing.isLocked() && responsive(Set.of()).isEmpty()) {
      throw notConnected();
    }
    return responsiveOrNew();
  }

  private SshConnection responsiveOrNew(Set<SshConnection> tried)
      throws RemoteException, IOException {
    Optional<SshConnection> existing = responsive(tried);
    if (existing.isPresent()) {
      return existing.get();
    }
    dialing.lock();
    try {
      Optional<SshConnection> dialedMeanwhile = responsive(tried);
      return dialedMeanwhile.isPresent() ? dialedMeanwhile.get() : dial();
    } catch (RemoteException failure) {
      // A busy node might answer on a silent connection before it can accept a new one.
      return responsive(tried).orElseThrow(() -> failure);
    } finally {
      dialing.unlock();
    }
  }

  private Optional<SshConnection> responsive(Set<SshConnection> tried) {
    return connections.stream()
        .filter(connection -> connection.isResponsive() && !tried.contains(connection))
        .findFirst();
  }

  private SshConnection dial() throws RemoteException, IOException {
    if (closed) {
      throw notConnected();
    }
    List<SshConnection> dead = connections.stream().filter(each -> !each.isAlive()).toList();
    dead.forEach(SshConnection::close);
    connections.removeAll(dead);
    SshConnection connection = dialer.dial();
    connections.add(connection);
    if (closed) {
      connection.close();
    }
    return connection;
  }

  private IOException notConnected() {
    return new IOException("not connected to " + node);
  }

  void close() {
    closed = true;
    connections.forEach(SshConnection::close);
  }
}
