package futago.operation.update;

import futago.cluster.health.FenceDeviceFindings;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.command.OnlyIf;
import futago.command.Reboot;
import futago.engine.Step;
import futago.operation.ClusterContext;
import futago.operation.action.DiskDifferences;
import futago.spec.NodeSpec;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The steps that take one node from Debian 12 to 13. It leaves and rejoins the cluster as in a
/// rolling update.
public final class ReleaseSteps {
  private final UpdateSteps update;
  private final ReleaseScript script;
  private final ClusterStatus status;

  public ReleaseSteps(ClusterContext cluster, ClusterStatus status) {
    UpdateScript updateScript = UpdateScript.of(cluster.spec(), status);
    this.update = new UpdateSteps(cluster, updateScript, DiskDifferences.NONE);
    this.script = new ReleaseScript(updateScript);
    this.status = status;
  }

  /// Returns why the node cannot leave the cluster now.
  public Optional<Finding> againstLeaving(NodeSpec node) {
    var guards = new UpdateGuards(update.cluster().spec(), status);
    return guards.againstLeaving(node).or(guards::unverifiedWrites);
  }

  /// Returns the steps that are left for a standby that is not fully upgraded.
  public List<Step> upgrade(NodeRelease standby, NodeRelease peer) {
    NodeSpec node = standby.node();
    var steps = new ArrayList<Step>();
    if (standby.is(NodeRelease.Phase.OLD)) {
      steps.add(StepBuilder.of("releasing.download", node).always().runs(script.download()));
      steps.addAll(update.leave(node));
    }
    if (!standby.is(NodeRelease.Phase.INSTALLED)) {
      StepBuilder install =
          StepBuilder.of("releasing.install", node).always().runs(script.install());
      steps.add(
          standby.isUnderWay()
              ? install
              : install.guardedBy(update.guard(guards -> guards.againstStopping(node))));
    }
    steps.addAll(rebootAndRejoin(node, peer.drbdSeries().or(standby::drbdSeries).orElse("8")));
    return steps;
  }

  private List<Step> rebootAndRejoin(NodeSpec node, String drbdSeries) {
    var reboot =
        new OnlyIf(
            Message.of("release.if.reboot"),
            script.rebootIsDue(),
            List.of(update.script().checkKernel(drbdSeries), new Reboot(UpdateSteps.REBOOT)));
    return List.of(
        StepBuilder.of("releasing.reboot", node).always().runs(reboot),
        update.test(node),
        StepBuilder.of("releasing.unblock", node).always().runs(script.unblock()),
        update.start(node),
        finish(node)
            .guardedBy(update.guard(UpdateGuards::againstContinuing))
            .guardedBy(update.cluster().guard(UpdateSteps.SETTLE, FenceDeviceFindings::first)));
  }

  /// Marks the upgrade of a node as finished.
  public StepBuilder finish(NodeSpec node) {
    return StepBuilder.of("releasing.finish", node).always().runs(script.finish());
  }

  /// Marks the upgrade of the cluster as finished, which allows rolling updates again.
  public Step verified() {
    return StepBuilder.of("releasing.verified").always().runs(script.verified());
  }
}
