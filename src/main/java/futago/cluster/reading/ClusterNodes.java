package futago.cluster.reading;

import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

/// The connections to the two nodes and the witness, opened lazily and then reused. A failed
/// connection attempt is repeated on the next call.
public final class ClusterNodes implements AutoCloseable {
  private final Map<String, LazyConnection> connections = new ConcurrentHashMap<>();
  private final Function<NodeSpec, NodeAccess> access;

  /// Creates the holder without connecting.
  ///
  /// @param access how to connect to each node
  public ClusterNodes(ClusterSpec spec, Function<NodeSpec, NodeAccess> access) {
    this.access = access;
    spec.hosts().forEach(this::add);
  }

  /// Adds a host that is not in the spec, such as a node that is being replaced.
  public void add(NodeSpec host) {
    connections.computeIfAbsent(host.name(), _ -> new LazyConnection(access.apply(host)));
  }

  /// Connects to hosts in parallel. Later requests for a host that fails here fail immediately, so
  /// that no connection timeout is repeated.
  ///
  /// @return the failures, at most one per host
  public List<RemoteException> connect(List<NodeSpec> hosts) throws InterruptedException {
    List<Callable<Optional<RemoteException>>> attempts =
        hosts.stream()
            .<Callable<Optional<RemoteException>>>map(host -> () -> connectOrGiveUp(host.name()))
            .toList();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var failures = new ArrayList<RemoteException>();
      for (Future<Optional<RemoteException>> attempt : threads.invokeAll(attempts)) {
        attempt.get().ifPresent(failures::add);
      }
      return failures;
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException unexpected
          ? unexpected
          : new IllegalStateException(e.getCause());
    }
  }

  private Optional<RemoteException> connectOrGiveUp(String host) throws InterruptedException {
    try {
      get(host);
      return Optional.empty();
    } catch (RemoteException failure) {
      connections.put(
          host,
          new LazyConnection(() -> {
            throw failure;
          }));
      return Optional.of(failure);
    }
  }

  /// Returns the names of all hosts.
  public Set<String> names() {
    return Set.copyOf(connections.keySet());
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
