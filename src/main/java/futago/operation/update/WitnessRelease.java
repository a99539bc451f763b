package futago.operation.update;

import futago.cluster.health.WitnessFindings;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.command.OnlyIf;
import futago.command.Reboot;
import futago.command.Run;
import futago.engine.Guard;
import futago.engine.Step;
import futago.engine.Target;
import futago.operation.ClusterContext;
import futago.operation.NodeSurvey;
import futago.operation.action.DiskDifferences;
import futago.operation.update.NodeRelease.Phase;
import futago.remote.RemoteException;
import futago.spec.NodeSpec;
import futago.spec.WitnessSpec;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.util.List;
import java.util.Optional;

/// Takes the witness from Debian 12 to 13. It follows the nodes, because the cluster can do without
/// the witness only while both of them are up and in sync.
public final class WitnessRelease {
  private final UpdateSteps update;
  private final ReleaseScript script;
  private final NodeRelease state;

  private WitnessRelease(UpdateSteps update, ReleaseScript script, NodeRelease state) {
    this.update = update;
    this.script = script;
    this.state = state;
  }

  /// Returns the witness's upgrade; empty unless Futago logs in to it, and it has not finished
  /// leaving Debian 12.
  public static Optional<WitnessRelease> pending(ClusterContext cluster, ClusterStatus status)
      throws RemoteException, InterruptedException {
    Optional<NodeSpec> host = cluster.spec().witness().flatMap(WitnessSpec::host);
    if (host.isEmpty()) {
      return Optional.empty();
    }
    UpdateScript updateScript = UpdateScript.of(cluster.spec(), status);
    var script = new ReleaseScript(updateScript, true);
    NodeRelease state = NodeRelease.parse(host.get(), outputOf(cluster, script.state()));
    var update = new UpdateSteps(cluster, updateScript, DiskDifferences.NONE);
    return Optional.of(new WitnessRelease(update, script, state))
        .filter(_ -> state.is(Phase.OLD) || state.isUnderWay());
  }

  private static String outputOf(ClusterContext cluster, Run command)
      throws RemoteException, InterruptedException {
    return NodeSurvey.outputOf(
        cluster.nodes().get(WitnessSpec.NAME), command, "release.survey-failed");
  }

  /// Simulates the upgrade, unless it has begun.
  public ReleaseSurvey survey() throws RemoteException, InterruptedException {
    return state.is(Phase.OLD)
        ? ReleaseSurvey.parse(state.name(), outputOf(update.cluster(), script.survey()))
        : new ReleaseSurvey(List.<Finding>of(), List.of());
  }

  /// Returns the steps that are left. An upgrade that was interrupted might have left the witness
  /// without its vote, so only a new one waits for a redundant cluster.
  public List<Step> steps() {
    Guard redundant = update.guard(UpdateGuards::againstContinuing);
    StepBuilder install = step("releasing.witness-install").runs(script.installOnWitness());
    var reboot =
        new OnlyIf(
            Message.of("release.if.reboot"),
            script.rebootIsDue(),
            List.of(new Reboot(UpdateSteps.REBOOT)));
    return StepBuilder.inOrder(
        step("releasing.witness-download").plannedIf(state.is(Phase.OLD)).runs(script.download()),
        state.is(Phase.OLD) ? install.guardedBy(redundant) : install,
        step("releasing.witness-reboot").guardedBy(redundant).runs(reboot),
        step("releasing.witness-verify")
            .guardedBy(update.cluster().guard(UpdateSteps.SETTLE, WitnessFindings::of))
            .guardedBy(redundant)
            .runs(script.finish()));
  }

  private static StepBuilder step(String id) {
    return StepBuilder.of(id).on(Target.WITNESS).always();
  }
}
