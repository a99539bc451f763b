package futago.ui.frame;

import futago.cluster.drill.DrillGround;
import futago.cluster.probe.RoleTarget;
import futago.cluster.reading.ClusterNodes;
import futago.simulated.SimulatedHosts;
import futago.site.PostgresPassword;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.text.Message;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The time of nodes for which it goes by faster than for us, as simulated ones can make it.
///
/// @param clock what time it is there
/// @param pace how many of its seconds go by in one of ours
/// @param state where journals of what is done there are kept
/// @param simulation empty for real nodes
record NodeTime(Clock clock, double pace, Path state, Optional<Simulated> simulation) {

  /// Simulated nodes.
  ///
  /// @param watched their pace once the cluster is built
  /// @param ground what measuring and drills need there, given the connections
  record Simulated(
      SimulatedHosts hosts, double watched, Function<ClusterNodes, DrillGround> ground) {}

  /// Of real nodes, for which it goes by as for us.
  static NodeTime ours(WindowContext context) {
    return new NodeTime(context.clock(), 1, context.state(), Optional.empty());
  }

  /// What measuring and drills need there.
  DrillGround ground(ClusterSpec spec, ClusterNodes nodes, WindowContext context) {
    if (simulation.isPresent()) {
      return simulation.get().ground().apply(nodes);
    }
    List<String> ways =
        Stream.concat(Stream.of(RoleTarget.DIRECTLY), spec.nodes().stream().map(NodeSpec::name))
            .toList();
    return DrillGround.real(
        spec,
        nodes,
        new RoleTarget(spec, nodes::get, ways, PostgresPassword.given(context.environment())),
        Optional.empty());
  }

  /// Lets simulated nodes go at the pace for watching, or at that for building.
  void watched(boolean now) {
    simulation.ifPresent(each -> each.hosts().speed(now ? each.watched() : pace));
  }

  /// Why their times are not ours.
  Optional<Message> explanation() {
    return simulation.map(
        each -> Message.of("ui.top.simulated.clock", Math.round(pace), Math.round(each.watched())));
  }
}
