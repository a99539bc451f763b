package futago.operation.build;

import futago.engine.Plan;
import futago.engine.Stage;
import futago.engine.Step;
import futago.stage.ChangeReview;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import futago.stage.WatchdogSteps;
import futago.stage.alert.AlertSteps;
import futago.stage.alert.Exporters;
import futago.stage.alert.WitnessAlerts;
import futago.stage.backup.BackupInput;
import futago.stage.backup.BackupSteps;
import futago.stage.backup.OffsiteSteps;
import futago.stage.backup.Vault;
import futago.stage.drbd.DrbdSteps;
import futago.stage.drbd.RemoveResource;
import futago.stage.drbd.RollbackSteps;
import futago.stage.drbd.TunnelSteps;
import futago.stage.install.InstallSteps;
import futago.stage.install.PackagingRemoval;
import futago.stage.install.TalkPackages;
import futago.stage.messaging.CorosyncSteps;
import futago.stage.messaging.HeartbeatSteps;
import futago.stage.messaging.MembershipRemoval;
import futago.stage.ossettings.SettingsSteps;
import futago.stage.pacemaker.GuardSteps;
import futago.stage.pacemaker.HealthSteps;
import futago.stage.pacemaker.PacemakerSteps;
import futago.stage.postgresql.PostgresqlSteps;
import futago.stage.record.Enrollment;
import futago.stage.record.Keeper;
import futago.stage.record.RecordSteps;
import futago.stage.verify.VerifySteps;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Builds the installation plan, with seven stages in the order of the 2014 talk, and the uninstall
/// plan. Each stage's class lists the order of its steps at the top. From DRBD on, the stages are
/// the same for Corosync and Heartbeat, and the steps get any differences from the platform's
/// traits.
public final class Plans {
  private Plans() {}

  /// Returns the installation plan, from the first package to the last verification. It uses
  /// Corosync on current platforms. On the platform of the 2014 talk, it uses Heartbeat and follows
  /// the slides from the first `yum` on.
  public static Plan installation(PlanInput input) {
    return installation(input, BackupInput.unchecked(input.spec()));
  }

  /// Returns the installation plan, with backup and alert stages if those features are to be set up
  /// or removed.
  public static Plan installation(PlanInput input, BackupInput backups) {
    var stages = new ArrayList<>(coreStages(input));
    var backup = new BackupSteps(input, backups);
    if (input.spec().backup().isPresent()) {
      stages.add(new Stage("backup", backup.inOrder()));
    } else if (input.backedUp()) {
      stages.add(new Stage("backup", List.of(BackupSteps.disable(input.spec()))));
    }
    List<Step> alerts = new AlertSteps(input).inOrder();
    if (!alerts.isEmpty()) {
      stages.add(new Stage("alert", alerts));
    }
    // The drill can take hours, or fail, and the alerts must not wait for it.
    List<Step> closing =
        joined(
            input.spec().backup().isPresent() ? backup.verification() : List.of(),
            new WitnessAlerts(input).verification());
    Stage last = stages.removeLast();
    stages.add(
        new Stage(
            last.name(),
            joined(
                joined(last.steps(), closing), new OffsiteSteps(input, backups).installation())));
    return new Plan(input.spec(), input.act(), stages);
  }

  private static List<Stage> coreStages(PlanInput input) {
    boolean corosync = input.platform().name().hasCorosync();
    var settings = new SettingsSteps(input);
    var record = new RecordSteps(input);
    var drbdSteps = new DrbdSteps(input);
    List<Step> drbd = joined(drbdSteps.inOrder(), record.handlerAfterRepair());
    var install =
        new ArrayList<>(
            corosync ? new InstallSteps(input).inOrder(drbd) : new TalkPackages(input).inOrder());
    // The first step only checks, and the enrollment precedes every other change.
    install.addAll(1, new Enrollment(input).inOrder());
    new ChangeReview(input).step().ifPresent(install::addFirst);
    var pacemaker = new ArrayList<>(new PacemakerSteps(input).inOrder());
    var postgresql = new PostgresqlSteps(input);
    pacemaker.addAll(postgresql.afterStart());
    pacemaker.addAll(StepBuilder.inOrder(settings.closeOldPorts()));
    return List.of(
        new Stage("install", install),
        new Stage("ossettings", corosync ? settings.inOrder() : settings.inOrderOfTalk()),
        corosync
            ? new Stage("messaging", messaging(input))
            : new Stage("heartbeat", new HeartbeatSteps(input).inOrder()),
        new Stage("drbd", joined(drbd, record.retirement(drbdSteps.fencePeerIfDisconnected()))),
        new Stage("postgresql", postgresql.inOrder()),
        new Stage("pacemaker", pacemaker),
        new Stage("verify", joined(new VerifySteps(input).inOrder(), record.verification())));
  }

  /// A cluster that has a witness changes over to the record first, because the handler of Futago
  /// 1.0 depends on that release's corosync.conf. A new witness must first prove that it votes.
  private static List<Step> messaging(PlanInput input) {
    List<Step> corosync = new CorosyncSteps(input).inOrder();
    List<Step> record = new RecordSteps(input).activation();
    return input.witnessed() ? joined(record, corosync) : joined(corosync, record);
  }

  private static List<Step> joined(List<Step> first, List<Step> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  /// Returns the uninstall plan. It keeps the packages, and keeps the data unless `eraseData` is
  /// set.
  public static Plan removal(PlanInput input, boolean eraseData) {
    boolean corosync = input.platform().name().hasCorosync();
    var pacemaker = new PacemakerSteps(input);
    var settings = new SettingsSteps(input);
    List<Step> steps =
        StepBuilder.inOrder(
            new WitnessAlerts(input).removal("remove.witness-alerts"),
            new AlertSteps(input).removal(),
            new Exporters(input).removal("remove.exporters"),
            BackupSteps.removal().plannedIf(input.backedUp()),
            new HealthSteps(input).removal(),
            new GuardSteps(input).removal(),
            pacemaker.disableFencing(),
            pacemaker.stopStandby(),
            pacemaker.stopActive(),
            new WatchdogSteps(input).removal(),
            pacemaker.deleteSecrets(),
            new RecordSteps(input).removal(),
            new Keeper(input).removal(),
            new OffsiteSteps(input, BackupInput.unchecked(input.spec())).removal(),
            new Vault(input).removal(),
            MembershipRemoval.leaveWitness(input),
            MembershipRemoval.removeFromWitness(input),
            pacemaker.deleteConfiguration(),
            corosync ? MembershipRemoval.corosync(input) : MembershipRemoval.heartbeat(input),
            new RollbackSteps(input).removal(),
            RemoveResource.step(input, eraseData),
            new TunnelSteps(input).removal(),
            corosync ? settings.undo() : settings.undoOfTalk(),
            corosync ? PackagingRemoval.step() : PackagingRemoval.stepOfTalk());
    return new Plan(input.spec(), input.act(), List.of(new Stage("remove", steps)));
  }
}
