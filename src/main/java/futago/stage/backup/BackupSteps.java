package futago.stage.backup;

import futago.command.Action;
import futago.command.FileScripts;
import futago.command.OnlyIf;
import futago.command.Run;
import futago.engine.Step;
import futago.engine.StepState;
import futago.platform.program.BackupProgram;
import futago.spec.ClusterSpec;
import futago.spec.WitnessRepository;
import futago.stage.CheckContext;
import futago.stage.CommonProbes;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import futago.stage.backup.BackupProbes.Database;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The installation stage that sets up backups. Pacemaker already manages the database at this
/// point, so each step checks which node is active.
public record BackupSteps(PlanInput input, BackupInput backupInput) {
  /// Values of `archive_command` that archive nothing.
  private static final Set<String> IDLE = Set.of("", "/bin/true", "true", ":");

  /// Returns the confirmation token for replacing the nodes' database with the one in the
  /// repository.
  public static String recoveryToken(ClusterSpec spec) {
    return spec.name() + ":database";
  }

  public List<Step> inOrder() {
    var tools = new BackupSetupSteps(input, backupInput);
    var account = new WitnessAccount(input.spec(), backupInput.secrets());
    boolean isOnWitness = WitnessRepository.isUsedBy(input.spec());
    var steps = new ArrayList<>(onWitness(backupInput.isLost() ? fetch(false) : List.of()));
    steps.addAll(
        StepBuilder.inOrder(
            account.hostKeys().export("backup.witness-key").plannedIf(isOnWitness),
            account.hostKeys().record("backup.host-key").plannedIf(isOnWitness),
            tools.repository(),
            tools.pgbackrest(),
            tools.program(),
            tools.blockIncrements(),
            tools.secrets(),
            tools.hostKey(),
            recover(),
            clearLost(),
            archive(),
            restart(),
            StoredSpec.step(input.spec()),
            first(),
            tools.timer()));
    return steps;
  }

  private List<Step> onWitness(List<Step> filling) {
    var account = new WitnessAccount(input.spec(), backupInput.secrets());
    return Stream.concat(
            StepBuilder.inOrder(account.step(input.platform())).stream(),
            new Vault(input).installation(filling).stream())
        .toList();
  }

  /// Returns the steps that give a new witness the backups of the off-site copy.
  public List<Step> fromOffsiteCopy() {
    return onWitness(fetch(true));
  }

  private List<Step> fetch(boolean isRequired) {
    return input
        .spec()
        .offsite()
        .map(place ->
            new OffsiteRecovery(
                    place, backupInput.offsiteLogin().password(), backupInput.secrets().key())
                .fetch(input.spec(), input.platform(), backupInput.recoverTo(), isRequired))
        .orElse(List.of());
  }

  /// Restores the database if the repository belongs to a different database than the nodes'.
  /// Either the hosts are new or `cluster.json` was copied from another cluster, so the user must
  /// confirm. If the nodes already have the key but no running database, the check waits until it
  /// runs.
  private StepBuilder recover() {
    String identity =
        backupInput.repositoryCheck() instanceof RepositoryCheck.HasBackups holds
            ? holds.identity()
            : "";
    boolean hadKey =
        backupInput.storedSecrets().values().stream().anyMatch(each -> !each.key().isEmpty());
    Message found =
        Message.of("backups.found", input.spec().backup().orElseThrow().to(), input.spec().name());
    return withDatabase(
            "backup.recover",
            BackupProgram.call("notes"),
            backupInput.recoverTo().call("prepare"),
            backupInput.recoverTo().call("replace"))
        .plannedIf(!identity.isEmpty())
        .doneWhen(context ->
            database(context).map(each -> each.identity().equals(identity)).orElse(hadKey))
        .rule(_ -> Optional.of(new StepState.Conflict(found, recoveryToken(input.spec()))));
  }

  /// Clears the nodes' records before the repository is initialized, so that a run that is
  /// interrupted later still takes and verifies a new backup.
  private StepBuilder clearLost() {
    return BackupOutput.step("backup.lost")
        .plannedIf(
            input.backedUp() && backupInput.repositoryCheck() instanceof RepositoryCheck.Empty)
        .probing(BackupProbes.STATE)
        .rule(this::unexplainedLoss)
        .missingIf(BackupSteps::hasRecords, "backups.missing.lost")
        .runs(BackupProgram.call("lost"));
  }

  private static boolean hasRecords(CheckContext context) {
    return Stream.of("backup", "proven", "unproven")
        .anyMatch(kind -> BackupProbes.hasStateLine(context, kind));
  }

  /// An unmounted disk looks like a repository that has lost its backups, so the user must confirm
  /// the loss. A read-only cluster lists no backups, but was restored from one.
  private Optional<StepState> unexplainedLoss(CheckContext context) {
    Message found = Message.of("backups.emptied", input.spec().backup().orElseThrow().to());
    return backupInput.isEmptyUnexplained()
            && (hasRecords(context) || BackupProbes.hasStateLine(context, "read-only"))
        ? Optional.of(new StepState.Conflict(found, input.spec().name() + ":backups"))
        : Optional.empty();
  }

  private StepBuilder archive() {
    return withDatabase("backup.archive", BackupProgram.call("notes"), BackupProgram.call("begin"))
        .rule(this::unexplainedLoss)
        .doneWhen(this::staysReadOnly)
        .doneWhen(context ->
            (backupInput.repositoryCheck() instanceof RepositoryCheck.HasBackups
                    || backupInput.repositoryCheck() instanceof RepositoryCheck.FailedInUse)
                && command(context).contains(BackupProgram.PATH))
        .missingIf(
            context ->
                IDLE.contains(command(context)) || command(context).contains(BackupProgram.PATH),
            "backups.missing.not-yet")
        .rule(
            context -> context.refusedUnlessConfirmed("archive_command", "backups.other-archive"));
  }

  private StepBuilder restart() {
    return withDatabase("backup.restart", BackupProgram.call("restart"))
        .missingIf(
            context -> database(context).filter(each -> !each.archives()).isPresent(),
            "backups.restart");
  }

  /// Also catches up when the nodes get their access to the witness back. A backup first archives
  /// the waiting WAL.
  private StepBuilder first() {
    return withDatabase("backup.first", BackupProgram.call("backup"))
        .doneWhen(this::staysReadOnly)
        .missingIf(
            context -> !BackupProbes.hasStateLine(context, "made"), "backups.missing.not-yet")
        .missingIf(
            context -> backupInput.awaitsAccount() && BackupProbes.hasStateLine(context, "trouble"),
            "backups.missing.not-yet");
  }

  /// Returns the step for a repository that the owner has copied from the old witness. The copy
  /// lacks the WAL that was archived afterward, and a backup both finds and closes that gap.
  public List<Step> afterCopy() {
    return StepBuilder.inOrder(
        withDatabase("backup.after-copy", BackupProgram.call("backup"))
            .plannedIf(
                WitnessRepository.isUsedBy(input.spec())
                    && backupInput.repositoryCheck() instanceof RepositoryCheck.HasBackups)
            .always());
  }

  /// Gives the first test restore on a new standby its recovery target. Only the node that took the
  /// last backup knows that backup's marker, and only until Pacemaker stops there.
  public static StepBuilder marker(PlanInput input) {
    return BackupOutput.step("backup.mark")
        .plannedIf(input.spec().backup().isPresent())
        .probing(BackupProbes.STATE)
        .doneWhen(context -> BackupProbes.hasStateLine(context, "read-only"))
        .missingIf(
            context -> !BackupProbes.hasStateLine(context, "proven"), "backups.missing.not-yet")
        .runs(
            new OnlyIf(
                Message.of("stage.condition.database-here"),
                CommonProbes.mounted(input.spec().drbd().mount()),
                List.of(BackupProgram.call("mark"))));
  }

  /// Returns the steps that verify the first backup.
  public List<Step> verification() {
    StepBuilder onDataDisk =
        BackupOutput.step("backup.drill-on-data-disk")
            .maySkip()
            .probing(BackupProbes.STATE, BackupProbes.DRILL_DELEGATED)
            .missingIf(
                context ->
                    context.anyYes(BackupProbes.DRILL_DELEGATED)
                        && !BackupProbes.hasStateLine(context, "proven"),
                "backups.missing.not-yet")
            .runs(
                new OnlyIf(
                    Message.of("stage.condition.database-here"),
                    CommonProbes.mounted(input.spec().drbd().mount()),
                    List.of(BackupProgram.call("prove"))));
    return StepBuilder.inOrder(firstDrill(), onDataDisk);
  }

  private StepBuilder firstDrill() {
    return BackupOutput.step("backup.first-drill")
        .maySkip()
        .probing(BackupProbes.STATE)
        .doneWhen(this::staysReadOnly)
        .missingIf(
            context -> !BackupProbes.hasStateLine(context, "proven"), "backups.missing.not-yet")
        .runs(
            new OnlyIf(
                Message.of("stage.condition.database-there"),
                CommonProbes.notMounted(input.spec().drbd().mount()),
                List.of(BackupProgram.call("prove"))));
  }

  /// Returns whether the cluster stays read-only. A restored cluster can write to a new repository,
  /// but not to the one that it was restored from.
  private boolean staysReadOnly(CheckContext context) {
    return !(backupInput.repositoryCheck() instanceof RepositoryCheck.Empty)
        && BackupProbes.hasStateLine(context, "read-only");
  }

  private StepBuilder withDatabase(String id, Action... actions) {
    return BackupOutput.step(id)
        .probing(BackupProbes.database(input.spec()), BackupProbes.STATE)
        .doneWhen(context ->
            database(context)
                .filter(each -> !each.node().equals(context.node().name()))
                .isPresent())
        .runs(
            new OnlyIf(
                Message.of("stage.condition.database-here"),
                CommonProbes.mounted(input.spec().drbd().mount()),
                List.of(actions)));
  }

  private Optional<Database> database(CheckContext context) {
    return BackupProbes.database(input.spec(), context.all());
  }

  private String command(CheckContext context) {
    return database(context).map(Database::command).orElse("");
  }

  /// Disables backups that are no longer in `cluster.json`. The file might be outdated, so this
  /// requires a confirmation token.
  public static StepBuilder disable(ClusterSpec spec) {
    return BackupOutput.step("backup.off")
        .probing(BackupProbes.SET_UP)
        .doneWhen(context -> !context.yes(BackupProbes.SET_UP))
        .rule(_ ->
            Optional.of(
                new StepState.Conflict(Message.of("backups.unwanted"), spec.name() + ":schedule")))
        .runs(undo());
  }

  /// Disables backups during uninstall.
  public static StepBuilder removal() {
    return StepBuilder.removal("remove.backups", BackupProbes.SET_UP.script()).runs(undo());
  }

  /// Keeps the repository, and also its encryption key, because the paper copy might be lost.
  private static List<Action> undo() {
    var actions = new ArrayList<Action>();
    actions.add(
        Run.script(
            """
            [ -e %s ] || exit 0
            systemctl disable --now %s && systemctl stop futago-backup.service && %s end
            """
                .formatted(BackupFiles.ARCHIVE_PART, BackupFiles.TIMER, BackupProgram.PATH)));
    actions.add(
        Run.script(
            "cd \"$1\" && rm -rf --one-file-system conf.d/login.conf identity known_hosts"
                + " block-incremental \"$2\"",
            BackupProgram.SETTINGS,
            BackupProgram.STATE_DIRECTORY));
    actions.add(FileScripts.restore(StoredSpec.ON_NODE));
    BackupFiles.ALL.forEach(file -> actions.add(FileScripts.restore(file)));
    return actions;
  }
}
