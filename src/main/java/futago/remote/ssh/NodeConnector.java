package futago.remote.ssh;

import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.spec.NodeSpec;

/// Connects to nodes, over SSH except in tests.
@FunctionalInterface
public interface NodeConnector {
  /// Signals that connections will follow, so that slow initialization can start early.
  default void prepare() {}

  /// Connects and logs in to a node. Called concurrently for all hosts.
  ///
  /// @throws RemoteException if the connection or the login fails
  RemoteNode connect(NodeSpec node, Credentials credentials, HostKeyPolicy hostKeys)
      throws RemoteException;
}
