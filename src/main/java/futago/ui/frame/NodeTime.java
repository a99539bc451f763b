package futago.ui.frame;

import futago.cluster.client.RoleTarget;
import futago.cluster.reading.ClusterNodes;
import futago.operation.build.PostgresPassword;
import futago.operation.drill.DrillEnvironment;
import futago.practice.simulation.SimulatedHosts;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.text.Message;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The nodes' clock, which runs faster than real time for simulated nodes.
///
/// @param clock the time on the nodes
/// @param pace the nodes' seconds per real second
/// @param state the directory for the journals
/// @param simulation empty for real nodes
record NodeTime(Clock clock, double pace, Path state, Optional<Simulated> simulation) {

  /// Simulated nodes.
  ///
  /// @param watched their speed once the cluster is built
  record Simulated(SimulatedHosts hosts, double watched) {}

  /// Returns the clock of real nodes, which runs in real time.
  static NodeTime realTime(WindowContext context) {
    return new NodeTime(context.clock(), 1, context.state(), Optional.empty());
  }

  /// Creates the environment for probes and drills on the user's own hosts.
  static DrillEnvironment environment(ClusterSpec spec, ClusterNodes nodes, WindowContext context) {
    List<String> routes =
        Stream.concat(Stream.of(RoleTarget.DIRECTLY), spec.nodes().stream().map(NodeSpec::name))
            .toList();
    return DrillEnvironment.real(
        spec,
        nodes,
        new RoleTarget(spec, nodes::get, routes, PostgresPassword.given(context.environment())),
        Optional.empty());
  }

  /// Switches simulated nodes between the monitoring speed and the installation speed.
  void watched(boolean now) {
    simulation.ifPresent(each -> each.hosts().speed(now ? each.watched() : pace));
  }

  /// A note that simulated time runs faster; empty for real nodes.
  Optional<Message> explanation() {
    return simulation.map(
        each -> Message.of("ui.top.simulated.clock", Math.round(pace), Math.round(each.watched())));
  }
}
