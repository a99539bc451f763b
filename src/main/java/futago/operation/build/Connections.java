package futago.operation.build;

import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.remote.ssh.Credentials;
import futago.remote.ssh.HostKeyPolicy;
import futago.remote.ssh.NodeConnector;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Open connections to both nodes, and to the witness if Futago sets it up.
///
/// @param nodes the connections by host name
public record Connections(Map<String, RemoteNode> nodes) implements AutoCloseable {
  /// Connects to all hosts in parallel.
  ///
  /// @param credentials supplies passwords; called from several threads
  /// @param hostKeys decides on unknown host keys; called from several threads
  /// @throws ConnectFailedException if any connection fails; it lists all failures
  public static Connections open(
      NodeConnector connector, ClusterSpec spec, Credentials credentials, HostKeyPolicy hostKeys)
      throws ConnectFailedException, InterruptedException {
    var connections = new Connections(new LinkedHashMap<>());
    var failures = new ArrayList<RemoteException>();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Callable<RemoteNode>> attempts = new ArrayList<>();
      for (NodeSpec node : spec.hosts()) {
        attempts.add(() -> connector.connect(node, credentials, hostKeys));
      }
      for (Future<RemoteNode> attempt : threads.invokeAll(attempts)) {
        try {
          RemoteNode node = attempt.get();
          connections.nodes.put(node.name(), node);
        } catch (ExecutionException e) {
          failures.add(remote(e));
        }
      }
    }
    if (!failures.isEmpty()) {
      connections.close();
      throw new ConnectFailedException(failures);
    }
    return connections;
  }

  private static RemoteException remote(ExecutionException failure) {
    return switch (failure.getCause()) {
      case RemoteException remote -> remote;
      case RuntimeException unexpected -> throw unexpected;
      case Error error -> throw error;
      case Throwable other -> throw new IllegalStateException(other);
    };
  }

  @Override
  public void close() {
    nodes.values().forEach(RemoteNode::close);
  }
}
