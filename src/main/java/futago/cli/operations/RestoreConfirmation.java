package futago.cli.operations;

import futago.cli.ask.Confirmation;
import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cluster.health.BackupMessages;
import futago.cluster.model.Backups;
import futago.platform.program.CorruptCopy;
import futago.stage.backup.BackupOperation;
import futago.stage.backup.RestorePoint;
import java.util.Optional;
import java.util.concurrent.Callable;

/// The confirmations of `futago restore`. Each covers only the state that it was asked in.
///
/// @param cluster the cluster's name
/// @param givenName the value of `--confirm`
/// @param givenToken the value of `--accept-corruption`
record RestoreConfirmation(
    Cli cli,
    BackupSite site,
    String cluster,
    Optional<String> givenName,
    Optional<String> givenToken,
    boolean dryRun) {
  private static final String REPLACE = "replace";

  /// Announces an action, and requires the cluster's name.
  ///
  /// @param shown the state on which the announcement is based
  void requireName(String what, Backups shown) throws CliFailure, InterruptedException {
    cli.err(what);
    if (dryRun) {
      return;
    }
    Confirmation.requireName(
        cli,
        cluster,
        givenName,
        cli.text("backups.type-name", cluster) + ": ",
        "cli.restore.unconfirmed");
    requireUnchanged(shown);
  }

  /// Asks whether a cluster that has just been restored replaces the original.
  boolean replacesOriginal(Backups shown) throws CliFailure, InterruptedException {
    String question =
        cli.text("backups.replace-original", cluster)
            + "\n"
            + cli.text("cli.restore.type-replace", REPLACE);
    if (givenName.isPresent() || ask(question).filter(REPLACE::equalsIgnoreCase).isEmpty()) {
      return false;
    }
    requireUnchanged(shown);
    return true;
  }

  /// Runs a restore of all databases. If the restored copy is corrupt, now or from an earlier
  /// attempt, the restore continues with that copy only after the user has confirmed its token.
  ///
  /// @return the exit status
  int restoreAskingAboutCorruption(RestorePoint point, Callable<Integer> restore) throws Exception {
    Backups backups = site.backups();
    if (backups.corruptCopy().filter(point::produced).isEmpty()) {
      int status = restore.call();
      if (status != ExitStatus.FAILED) {
        return status;
      }
      backups = site.backups();
    }
    Optional<CorruptCopy> copy = backups.corruptCopy().filter(point::produced);
    if (copy.isEmpty()) {
      return ExitStatus.FAILED;
    }
    requireToken(copy.get());
    requireUnchanged(backups);
    int status = site.run(BackupOperation.acceptCorruption(copy.get()));
    return status == ExitStatus.DONE ? restore.call() : status;
  }

  private void requireToken(CorruptCopy copy) throws CliFailure {
    cli.err(cli.texts().format(BackupMessages.corruption(copy)));
    if (!dryRun
        && givenToken
            .map(String::strip)
            .or(() -> ask(cli.text("backups.corrupt-copy.type", copy.token())))
            .filter(copy.token()::equalsIgnoreCase)
            .isEmpty()) {
      throw new CliFailure(ExitStatus.FAILED, "backups.corrupt-copy.unconfirmed", copy.token());
    }
  }

  private void requireUnchanged(Backups shown) throws CliFailure, InterruptedException {
    if (!site.backups().hasSameDatabaseAs(shown)) {
      throw new CliFailure(ExitStatus.REFUSED, "backups.changed");
    }
  }

  private Optional<String> ask(String question) {
    return cli.context()
        .prompter()
        .flatMap(prompter -> prompter.line(question + ": "))
        .map(String::strip);
  }
}
