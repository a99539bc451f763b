package futago.operation.action;

import futago.cluster.model.Service;
import futago.engine.Step;
import futago.operation.ClusterContext;
import futago.platform.Platform;
import futago.spec.NodeSpec;
import futago.stage.StepBuilder;
import java.time.Duration;
import java.util.Optional;

/// The switchover within a longer operation.
public final class SwitchoverStep {
  private static final Duration SETTLE = Duration.ofMinutes(5);

  private SwitchoverStep() {}

  /// Returns the step that moves the database to a node, or lets it return if it cannot start
  /// there.
  ///
  /// @param accepted the differences between the disks that the user has accepted
  public static Step of(
      String id, ClusterContext cluster, Platform platform, NodeSpec to, DiskDifferences accepted) {
    return of(id, cluster, platform, to, accepted, ActionCommands.MOVE_TIMEOUT);
  }

  /// Returns the same step for a database that can take unusually long to start.
  public static Step of(
      String id,
      ClusterContext cluster,
      Platform platform,
      NodeSpec to,
      DiskDifferences accepted,
      Duration timeout) {
    var commands = new ActionCommands(cluster.spec(), platform);
    NodeSpec from = cluster.spec().peerOf(to);
    return StepBuilder.of(id, to)
        .on(from)
        .always()
        .guardedBy(
            ActionGuards.allowing(
                cluster, new ActionRequest.Switchover(Optional.of(to.name())), accepted, SETTLE))
        .guardedBy(new ReadinessCheck(cluster, commands.programs(), from.name(), to.name()))
        .runs(commands.checkpoint(), commands.move(Service.OURS, to.name(), timeout))
        .readBy(new MoveOutput(to.name()));
  }
}
