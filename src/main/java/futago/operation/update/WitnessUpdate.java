package futago.operation.update;

import futago.cluster.health.WitnessFindings;
import futago.command.OnlyIf;
import futago.command.Reboot;
import futago.engine.Guard;
import futago.engine.Step;
import futago.engine.Target;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.util.List;
import java.util.Optional;

/// The update of the witness. It follows the nodes', because the cluster can do without the witness
/// only while both nodes are up and in sync.
record WitnessUpdate(UpdateSteps steps, NodeUpdates updates) {
  /// Whether there is work, and nothing rules it out.
  boolean isDue() {
    return (updates.needsMaintenance() || updates.inProgress())
        && updates.host().obstacles().isEmpty()
        && !startsReleaseUpgrade();
  }

  private boolean startsReleaseUpgrade() {
    return updates.packages().stream().anyMatch(PackageUpdate::startsReleaseUpgrade);
  }

  /// Returns what the user must know before the confirmation, in addition to the machine's notes.
  Optional<Message> notice() {
    if (startsReleaseUpgrade()) {
      return Optional.of(Message.of("updates.note.witness-release"));
    }
    return Optional.of(Message.of("updates.expect.witness")).filter(_ -> isDue());
  }

  List<Step> inOrder() {
    if (!isDue()) {
      return List.of();
    }
    UpdateScript script = steps.script();
    Guard redundant = steps.guard(UpdateGuards::againstContinuing);
    return StepBuilder.inOrder(
        step("update.witness-download").plannedIf(!updates.interrupted()).runs(script.download()),
        step("update.witness-install").guardedBy(redundant).runs(script.installOnWitness()),
        step("update.witness-reboot")
            .guardedBy(redundant)
            .runs(
                new OnlyIf(
                    Message.of("updates.if.reboot"),
                    script.rebootIsDue(),
                    List.of(new Reboot(UpdateSteps.REBOOT)))),
        step("update.witness-verify")
            .guardedBy(steps.cluster().guard(UpdateSteps.SETTLE, WitnessFindings::of))
            .guardedBy(redundant)
            .runs(script.finish()));
  }

  private static StepBuilder step(String id) {
    return StepBuilder.of(id).on(Target.WITNESS).always();
  }
}
