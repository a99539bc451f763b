package futago.operation;

import futago.command.Run;
import futago.remote.CommandResult;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.spec.NodeSpec;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;

/// Runs a survey script on both nodes at once. Unlike a probe, a survey can take minutes.
public final class NodeSurvey {
  private static final int ERROR_LINES = 5;

  private NodeSurvey() {}

  /// Returns the output of each node, in the spec's order.
  ///
  /// @param script the command for a node; its output must end with the line `end`
  /// @param failure the message key for a script that fails. The message and its `.cure` receive
  ///   the node and the error output
  /// @throws RemoteException if a node cannot be reached or the script fails
  public static SequencedMap<NodeSpec, String> run(
      ClusterContext cluster, Function<NodeSpec, Run> script, String failure)
      throws RemoteException, InterruptedException {
    var connections = new HashMap<NodeSpec, RemoteNode>();
    for (NodeSpec node : cluster.spec().nodes()) {
      connections.put(node, cluster.nodes().get(node.name()));
    }
    return inParallel(
        cluster.spec().nodes(),
        node -> outputOf(connections.get(node), script.apply(node), failure));
  }

  /// Reads something from one node.
  public interface Query<T> {
    T on(NodeSpec node) throws RemoteException, InterruptedException;
  }

  /// Returns the result of each node, in the given order.
  public static <T> SequencedMap<NodeSpec, T> inParallel(List<NodeSpec> nodes, Query<T> query)
      throws RemoteException, InterruptedException {
    List<Callable<T>> tasks =
        nodes.stream().<Callable<T>>map(node -> () -> query.on(node)).toList();
    try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<T>> results = executor.invokeAll(tasks);
      var outputs = new LinkedHashMap<NodeSpec, T>();
      for (int i = 0; i < nodes.size(); i++) {
        outputs.put(nodes.get(i), results.get(i).get());
      }
      return outputs;
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RemoteException remote) {
        throw remote;
      }
      if (e.getCause() instanceof InterruptedException interrupted) {
        throw interrupted;
      }
      throw e.getCause() instanceof RuntimeException unexpected
          ? unexpected
          : new IllegalStateException(e);
    }
  }

  /// Runs a survey on one host. The arguments are those of [#run].
  public static String outputOf(RemoteNode node, Run script, String failure)
      throws RemoteException, InterruptedException {
    CommandResult result = node.run(script);
    if (result.succeeded() && ("\n" + result.output().strip()).endsWith("\nend")) {
      return result.output();
    }
    List<String> lines = result.error().lines().toList();
    String error =
        String.join("\n", lines.subList(Math.max(0, lines.size() - ERROR_LINES), lines.size()));
    throw RemoteException.of(node.name(), RemoteException.Kind.PROTOCOL, null, failure, error);
  }
}
