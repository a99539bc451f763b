package futago.operation.upgrade;

import futago.command.Action;
import futago.command.WaitFor;
import futago.engine.Stage;
import futago.engine.Step;
import futago.engine.Target;
import futago.operation.action.DiskDifferences;
import futago.operation.action.SwitchoverStep;
import futago.operation.build.Plans;
import futago.operation.build.PostgresPassword;
import futago.operation.build.Site;
import futago.spec.ClusterSpec;
import futago.stage.DatabaseSoftware;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import futago.stage.backup.BackupStages;
import futago.text.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The steps of an upgrade and of its rollback. Those that install or configure something come from
/// the installation, so the result is what `apply` would have built.
///
/// @param input the hosts, with the version that is in service
record UpgradeSteps(UpgradeSite site, PlanInput input) {
  private static final Duration JOB_TIMEOUT = Duration.ofDays(7);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  /// The steps whose files name the major version, or take part in an upgrade. The record is among
  /// them, because the handler that it replaces needs the previous guard.
  private static final Set<String> NODE_PROGRAMS =
      Set.of(
          "install.record-client",
          "install.record-key",
          "install.record-account",
          "install.record-port",
          "install.record-witness-key",
          "install.record-host-key",
          "install.record-script",
          "install.record",
          "install.record-login",
          "messaging.record-service",
          "messaging.record-handler",
          "drbd.record-handler",
          "drbd.storage",
          "pacemaker.configuration",
          "pacemaker.load",
          "pacemaker.old-wrappers",
          "pacemaker.guard",
          "pacemaker.guard-service",
          "pacemaker.health",
          "pacemaker.health-service",
          "backup.program",
          "backup.blocks");

  private static final Set<String> SERVER_INSTALLATION =
      Set.of("install.lists", "install.postgresql-archive", "install.pgdg", "install.postgresql");

  static UpgradeSteps of(UpgradeSite site, Site hosts) {
    return new UpgradeSteps(site, hosts.input(PlanInput.Secrets.fresh(PostgresPassword.UNKNOWN)));
  }

  /// Installs the new version beside the old one, and brings Futago's programs up to date.
  ///
  /// @param installed whether both nodes have the new server already
  List<Step> preparation(ClusterSpec target, List<String> extensions, boolean installed) {
    var steps = new ArrayList<Step>();
    if (!installed) {
      steps.addAll(fromInstallation(input.withSpec(target), SERVER_INSTALLATION));
    }
    String version = target.postgresql().version();
    steps.addAll(
        StepBuilder.inOrder(
            new DatabaseSoftware(input.platform(), version).extensions(extensions)));
    steps.addAll(nodePrograms());
    steps.add(sendProgram(site).guardedBy(new TargetReadiness(site, version)));
    return steps;
  }

  static StepBuilder sendProgram(UpgradeSite site) {
    return UpgradeOutput.step("upgrading.program").runs(site.program().install());
  }

  /// Returns the steps that start a job and wait for it. A lost connection leaves the job running.
  ///
  /// @param mode `rehearse`, `upgrade` or `rollback`
  static List<Step> job(String mode, String version) {
    return List.of(
        UpgradeOutput.step("upgrading." + mode)
            .runs(
                UpgradeProgram.call("start", mode, version),
                endOfJob(),
                UpgradeProgram.call("outcome")),
        cancellation());
  }

  static List<Step> awaitJob() {
    return List.of(
        UpgradeOutput.step("upgrading.wait").runs(endOfJob(), UpgradeProgram.call("outcome")),
        cancellation());
  }

  private static Action endOfJob() {
    return new WaitFor(
        Message.of("upgrade.wait.job"), UpgradeProgram.call("poll"), JOB_TIMEOUT, POLL_INTERVAL);
  }

  private static Step cancellation() {
    return UpgradeOutput.step("upgrading.cancel")
        .onlyAfterCancellation()
        .runs(UpgradeProgram.call("cancel"));
  }

  /// Returns the steps that follow the switch. Clients are served throughout, apart from the
  /// switchover, which proves that the other node can run this version too.
  List<Step> completion() {
    var steps = new ArrayList<Step>();
    steps.add(sendProgram(site).on(Target.BOTH));
    // A rollback returns to data that still has its statistics.
    if (site.state().previous().isPresent() && !site.state().backedUp()) {
      steps.add(
          UpgradeOutput.step("upgrading.analyze").runs(UpgradeProgram.callAsPostgres("analyze")));
    }
    steps.addAll(nodePrograms());
    steps.addAll(fromInstallation(input, Set.of("verify.record", "backup.spec")));
    if (input.backedUp() && !site.state().backedUp()) {
      steps.addAll(
          backups(BackupStages.followUpgrade(), BackupStages.backUp(true), BackupStages.drill()));
      steps.add(UpgradeOutput.step("upgrading.backed-up").runs(UpgradeProgram.call("note_backup")));
    }
    steps.add(
        SwitchoverStep.of(
            "upgrading.switchover",
            site.cluster(),
            input.platform(),
            site.standby(),
            DiskDifferences.NONE));
    steps.add(
        UpgradeOutput.step("upgrading.finish")
            .on(site.standby())
            .runs(UpgradeProgram.call("finish")));
    return steps;
  }

  /// Brings Futago's programs on the nodes up to date.
  List<Step> nodePrograms() {
    return fromInstallation(input, NODE_PROGRAMS);
  }

  /// Returns the steps of these stages, or none if the cluster has no backups. They must follow
  /// {@link #nodePrograms}.
  List<Step> backups(Stage... stages) {
    return Stream.of(stages)
        .filter(_ -> input.backedUp())
        .flatMap(stage -> stage.steps().stream())
        .filter(step -> !step.id().value().equals("backup.update"))
        .toList();
  }

  static List<Step> fromInstallation(PlanInput hosts, Set<String> ids) {
    return Plans.installation(hosts).steps().stream()
        .filter(step -> ids.contains(step.id().value()))
        .toList();
  }
}
