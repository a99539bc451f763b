package futago.operation.importing;

import futago.cluster.model.Finding;
import futago.command.Action;
import futago.command.Secret;
import futago.command.WaitFor;
import futago.engine.Plan;
import futago.engine.Stage;
import futago.engine.Step;
import futago.engine.Target;
import futago.operation.action.ReadinessCheck;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.stage.DatabaseSoftware;
import futago.stage.StepBuilder;
import futago.stage.backup.BackupStages;
import futago.text.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The steps of an import. The job runs on its own, so these only start it and wait for it.
record ImportSteps(Destination destination) {
  private static final Duration JOB_TIMEOUT = Duration.ofDays(30);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
  private static final Duration CLEANUP_TIMEOUT = Duration.ofMinutes(15);
  private static final Duration RESYNC_TIMEOUT = Duration.ofMinutes(30);
  private static final String LOGIN_ROLE = "futago_verify";

  /// Returns a plan that sends the program first. Without the standby, it runs on the active node
  /// alone.
  Plan plan(List<Step> steps) {
    var all = new ArrayList<Step>(steps);
    all.addFirst(
        ImportOutput.step("importing.program")
            .on(Target.BOTH)
            .runs(destination.program().install()));
    List<NodeSpec> nodes =
        destination.hasBothNodes() ? destination.spec().nodes() : List.of(destination.active());
    return new Plan(
        destination.spec(), destination.active(), List.of(new Stage("import", all)), nodes);
  }

  Step upload(Staging staging) {
    return ImportOutput.step("importing.upload").runs(staging.upload());
  }

  /// Installs what the databases need, on both nodes.
  List<Step> preparation(Transfer transfer) {
    var software =
        new DatabaseSoftware(
            destination.program().platform(), destination.spec().postgresql().version());
    return StepBuilder.inOrder(
        software.locales(transfer.locales()), software.extensions(transfer.missingExtensions()));
  }

  /// Returns the step that waits for the job and prints its results.
  ///
  /// @param job the job to start; empty if it has been started already
  Step job(String id, Optional<JobVariables> job) {
    var actions = new ArrayList<Action>();
    job.map(ImportProgram::start).ifPresent(actions::add);
    actions.add(
        new WaitFor(
            Message.of("import.wait.job"), ImportProgram.call("poll"), JOB_TIMEOUT, POLL_INTERVAL));
    actions.add(ImportProgram.call("outcome"));
    return ImportOutput.step(id).runs(actions);
  }

  /// Returns the steps that follow the commit.
  ///
  /// @param databases their names in the cluster
  List<Step> conclusion(List<String> databases) {
    ClusterSpec spec = destination.spec();
    Secret password = Secret.password();
    // Otherwise, pg_hba.conf lets the nodes in only to this database.
    List<String> reachable = spec.nodesAreClients() ? databases : List.of("postgres");
    JobVariables role =
        new JobVariables()
            .list("targets", reachable)
            .secret("password_sql", Secret.of(RoleCopies.setPassword(LOGIN_ROLE, password) + ";"));
    JobVariables login =
        new JobVariables()
            .list("targets", reachable)
            .set("virtual_ip", spec.virtualIp().address())
            .secret("login_password", password);
    var steps =
        new ArrayList<Step>(
            List.of(
                ImportOutput.step("importing.proof").runs(ImportProgram.call("conclude")),
                ImportOutput.step("importing.login-role")
                    .runs(ImportProgram.call("create_login").withInput(role.content())),
                ImportOutput.step("importing.login")
                    .on(Target.SBY)
                    .runs(ImportProgram.call("log_in").withInput(login.content())),
                standby()));
    if (takesBackup()) {
      steps.addAll(BackupStages.backUp(true).steps());
    }
    steps.add(
        ImportOutput.step("importing.finish").on(Target.BOTH).runs(ImportProgram.call("finish")));
    return steps;
  }

  boolean takesBackup() {
    return destination.status().backups().filter(backups -> !backups.readOnly()).isPresent();
  }

  private Step standby() {
    String programs =
        destination
            .program()
            .platform()
            .postgresqlPrograms(destination.spec().postgresql().version());
    String standby = destination.standby().name();
    return ImportOutput.step("importing.standby")
        .guardedBy(
            new ReadinessCheck(
                destination.cluster(), programs, destination.active().name(), standby))
        .guardedBy(
            destination
                .cluster()
                .guard(
                    RESYNC_TIMEOUT,
                    status ->
                        Optional.of(Finding.of("import.not-redundant", standby))
                            .filter(_ -> !status.hasFullRedundancy())))
        .runs(ImportProgram.call("drop_login"));
  }

  /// Returns the step that stops the job, which then undoes its changes.
  StepBuilder stop() {
    return ImportOutput.step("importing.stop")
        .runs(ImportProgram.call("stop").within(CLEANUP_TIMEOUT));
  }

  /// Returns the step that undoes an interrupted import.
  StepBuilder cleanUp(JobVariables source) {
    return ImportOutput.step("importing.clean-up")
        .runs(ImportProgram.call("clean_up").withInput(source.content()).within(CLEANUP_TIMEOUT));
  }

  /// Returns the steps for a run that does not succeed. A lost connection leaves the job running.
  ///
  /// @param fromStandby how the standby reaches a source whose writers the job stops
  List<Step> afterFailure(JobVariables fromActive, Optional<JobVariables> fromStandby) {
    var steps =
        new ArrayList<Step>(
            List.of(stop().onlyAfterCancellation(), cleanUp(fromActive).onlyAfterFailure()));
    fromStandby.ifPresent(source ->
        steps.add(
            ImportOutput.step("importing.clean-up-standby")
                .on(Target.SBY)
                .onlyAfterFailure()
                .runs(
                    ImportProgram.call("clean_up_after_failover")
                        .withInput(source.content())
                        .within(CLEANUP_TIMEOUT))));
    return steps;
  }
}
