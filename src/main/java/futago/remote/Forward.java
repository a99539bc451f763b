package futago.remote;

import java.util.Optional;

/// A port forward: connections to a loopback port are tunneled through the connection to a node.
public interface Forward extends AutoCloseable {
  /// The port that accepts the connections, on 127.0.0.1.
  int port();

  /// Why the last connection could not be forwarded; empty if it succeeded. The error is a {@link
  /// RemoteException} if the node itself caused it, rather than the destination behind the node.
  Optional<Exception> lastError();

  /// Closes the port.
  @Override
  void close();
}
