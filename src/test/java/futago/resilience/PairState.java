package futago.resilience;

import futago.simulator.Simulation;
import futago.spec.NodeSpec;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The {@link MachineState} of both nodes of a simulation.
///
/// @param nodes each node's entries, by node name
public record PairState(Map<String, Map<String, String>> nodes) {
  public static PairState of(Simulation simulation)
      throws FileSystemException, InterruptedException {
    var nodes = new TreeMap<String, Map<String, String>>();
    for (NodeSpec node : simulation.spec().nodes()) {
      nodes.put(node.name(), MachineState.of(simulation.machine(node.name())));
    }
    return new PairState(nodes);
  }

  /// Lists the differences from the expected state, one per line, prefixed with the node name.
  public List<String> differencesFrom(PairState expected) {
    return nodes.entrySet().stream()
        .flatMap(node ->
            MachineState.differences(expected.nodes().get(node.getKey()), node.getValue()).stream()
                .map(line -> node.getKey() + ": " + line))
        .toList();
  }
}
