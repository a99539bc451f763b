package futago.cluster.reading;

import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

/// The connections to the two nodes and the witness, opened lazily and then reused. A failed
/// connection attempt is repeated on the next call.
public final class ClusterNodes implements AutoCloseable {
  private final Map<String, LazyConnection> connections = new LinkedHashMap<>();

  /// Creates the holder without connecting.
  ///
  /// @param access how to connect to each node
  public ClusterNodes(ClusterSpec spec, Function<NodeSpec, NodeAccess> access) {
    spec.hosts()
        .forEach(node -> connections.put(node.name(), new LazyConnection(access.apply(node))));
  }

  /// Returns the connection to a node of the spec, and opens it if necessary.
  ///
  /// @throws RemoteException if the node cannot be reached
  public RemoteNode get(String node) throws RemoteException, InterruptedException {
    return connections.get(node).get();
  }

  /// Closes all open connections.
  @Override
  public void close() {
    connections.values().forEach(LazyConnection::close);
  }

  /// One node's connection. Concurrent callers get the same instance.
  private static final class LazyConnection {
    private final NodeAccess access;
    private final ReentrantLock lock = new ReentrantLock();
    private RemoteNode open;
    private volatile boolean closed;

    LazyConnection(NodeAccess access) {
      this.access = access;
    }

    RemoteNode get() throws RemoteException, InterruptedException {
      lock.lockInterruptibly();
      try {
        if (open == null) {
          closed = false;
          open = access.open();
        }
        return open;
      } finally {
        lock.unlock();
        if (closed) {
          close();
        }
      }
    }

    /// Closes the connection without waiting for the lock. The thread that holds the lock might be
    /// blocked on a prompt that the user never answers; that thread then closes the connection
    /// itself.
    void close() {
      closed = true;
      if (lock.tryLock()) {
        try {
          if (open != null) {
            open.close();
            open = null;
          }
        } finally {
          lock.unlock();
        }
      }
    }
  }
}
