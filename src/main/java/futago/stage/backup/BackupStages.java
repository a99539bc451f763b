package futago.stage.backup;

import futago.command.Probe;
import futago.command.Run;
import futago.engine.Stage;
import futago.engine.StepState;
import futago.engine.Target;
import futago.platform.program.BackupProgram;
import futago.platform.program.CorruptCopy;
import futago.spec.ClusterSpec;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The stages of on-demand backups and restores. If the database fails over in the meantime,
/// `futago-backup` refuses to continue.
public final class BackupStages {
  private BackupStages() {}

  /// Creates a backup immediately.
  public static Stage backUp(boolean full) {
    return of(
        "backup",
        step(
            "backup.now",
            full ? BackupProgram.call("backup", "full") : BackupProgram.call("backup")));
  }

  /// Lets the repository continue with the data directory of an upgrade or its rollback.
  public static Stage followUpgrade() {
    return of("backup", step("backup.follow-upgrade", BackupProgram.call("follow_upgrade")));
  }

  /// Runs a restore drill.
  public static Stage drill() {
    return of(
        "backup",
        step("backup.mark", BackupProgram.call("mark")),
        step("backup.drill", BackupProgram.call("prove")).on(Target.SBY),
        BackupOutput.step("backup.drill-on-data-disk")
            .on(Target.ACT)
            .probing(BackupProbes.DRILL_DELEGATED)
            .missingIf(
                context -> context.anyYes(BackupProbes.DRILL_DELEGATED), "backups.missing.not-yet")
            .runs(BackupProgram.call("prove")));
  }

  /// Restores a separate copy of the database, which stays available for reading.
  ///
  /// @param onStandby whether to restore on the standby node, where the copy does not compete with
  ///   the production load
  public static Stage copy(RestorePoint point, boolean onStandby) {
    return of(
        "restore",
        step("restore.catch-up", BackupProgram.call("catch_up")).plannedIf(onStandby),
        copied(point).on(onStandby ? Target.SBY : Target.ACT),
        inspected("restore.pass-on").on(Target.SBY).plannedIf(onStandby),
        inspected("restore.inspect"));
  }

  /// Imports tables from a backup, or the entire database if no tables are given. The copy is
  /// restored on the active node, because the nodes cannot log in to each other.
  ///
  /// @param tables the tables to import; `SCHEMA.*` selects a schema
  /// @param rowsOnly whether to restore the tables without keys, triggers and privileges
  public static Stage importTables(
      RestorePoint point, String database, List<String> tables, boolean rowsOnly) {
    String what = tables.isEmpty() ? "database" : "tables";
    String[] arguments =
        Stream.concat(
                Stream.of(rowsOnly ? "rows" : what, point.suffix(), database), tables.stream())
            .toArray(String[]::new);
    return of(
        "restore",
        copied(point, database),
        step("restore." + what, BackupProgram.call(arguments)),
        discarded(),
        inspected("restore.inspect"));
  }

  /// Makes a restored cluster the repository's writer, in place of the original.
  public static Stage replaceOriginal() {
    return of(
        "restore",
        step("restore.adopt", BackupProgram.call("adopt"), RehearsalMark.removal()),
        step("restore.backup", BackupProgram.call("backup")));
  }

  /// Restores all databases. Requires the confirmation token from {@link
  /// BackupSteps#recoveryToken}.
  ///
  /// @param accepted the corrupt copy to put into service, if the user has confirmed its findings
  public static Stage restoreAll(
      ClusterSpec spec, RestorePoint point, boolean readOnly, Optional<CorruptCopy> accepted) {
    var conflict =
        new StepState.Conflict(
            Message.of("backups.everything", spec.name()), BackupSteps.recoveryToken(spec));
    return of(
        "restore",
        accept(accepted.map(CorruptCopy::token).orElse("")).plannedIf(accepted.isPresent()),
        step("restore.prepare", point.call("prepare")),
        BackupOutput.step("restore.replace")
            .on(Target.ACT)
            .rule(_ -> Optional.of(conflict))
            .runs(point.call("replace")),
        step("restore.backup", BackupProgram.call("backup")).plannedIf(!readOnly),
        inspected("restore.inspect").plannedIf(!readOnly));
  }

  /// Does what is left of a restore whose data is already in service.
  public static Stage finishRestore() {
    return of("restore", step("restore.backup", BackupProgram.call("backup")), discarded());
  }

  /// Reads again what a failed restore has found damaged, so that the list of backups shows it.
  private static StepBuilder inspected(String id) {
    return step(id, BackupProgram.call("inspect")).onlyAfterFailure();
  }

  /// Lets the next restore to the same target continue with a corrupt copy.
  public static Stage acceptCorruption(CorruptCopy copy) {
    return of("restore", accept(copy.token()));
  }

  /// The node refuses the token if it now holds a different copy.
  private static StepBuilder accept(String token) {
    return step("restore.accept", BackupProgram.call("accept", token));
  }

  /// Deletes the restored copies.
  public static Stage discard() {
    return of("restore", discarded());
  }

  /// Permanently deletes the data directories that restores have replaced.
  ///
  /// @param directories the directories whose deletion the user has reviewed and confirmed
  public static Stage deleteReplaced(List<String> directories) {
    return of(
        "restore",
        step(
            "restore.forget",
            BackupProgram.call(
                Stream.concat(Stream.of("forget"), directories.stream()).toArray(String[]::new))));
  }

  private static StepBuilder copied(RestorePoint point, String... database) {
    return step("restore.copy", point.call("copy", database));
  }

  private static StepBuilder discarded() {
    return step("restore.discard", BackupProgram.call("discard")).on(Target.BOTH);
  }

  private static StepBuilder step(String id, Run... run) {
    return BackupOutput.step(id)
        .on(Target.ACT)
        .probing(BackupProbes.SET_UP)
        .missingIf(context -> context.yes(BackupProbes.SET_UP), "backups.missing.not-yet")
        .orRefused("backups.not-set-up")
        .runs(run);
  }

  /// Prepends a step that updates `futago-backup`, because earlier releases do not isolate restored
  /// copies. Every release keeps its parts in the same directory, so if that is missing, there is
  /// nothing to update.
  private static Stage of(String stage, StepBuilder... steps) {
    Probe hasParts = Probe.yesOrNo("backup-parts", "[ -d " + BackupFiles.PARTS + " ]");
    StepBuilder update =
        BackupOutput.step(stage + ".update")
            .probing(BackupProbes.SET_UP, hasParts)
            .doneWhen(context -> !context.yes(BackupProbes.SET_UP) || !context.yes(hasParts))
            .runs(BackupFiles.parts());
    StepBuilder[] all =
        Stream.concat(Stream.of(update), Stream.of(steps)).toArray(StepBuilder[]::new);
    return new Stage(stage, StepBuilder.inOrder(all));
  }
}
