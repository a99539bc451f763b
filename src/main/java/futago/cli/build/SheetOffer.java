package futago.cli.build;

import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.plan.OperationRunner;
import futago.cli.plan.PlanOptions;
import futago.cli.plan.SheetFile;
import futago.operation.PlanningException;
import futago.operation.build.Site;
import futago.operation.recover.RecoverySecrets;
import futago.remote.RemoteException;
import futago.report.RecoverySheet;
import futago.spec.ClusterSpec;
import futago.stage.Changes;
import futago.text.Message;
import java.util.Optional;
import java.util.stream.Stream;

/// Ends a build that has changed where the backups are with the recovery sheet. A script gets only
/// the command, because nobody would delete the file with its secrets.
record SheetOffer(Cli cli, PlanOptions options, OperationRunner runner) {
  /// Returns what the sheet would say now; empty if the cluster can have none yet.
  Optional<RecoverySecrets> contents(Site site) throws InterruptedException {
    if (runner.cluster().spec().backup().isEmpty() || !site.survey().backedUp()) {
      return Optional.empty();
    }
    try {
      return Optional.of(RecoverySecrets.read(runner.cluster()));
    } catch (PlanningException | RemoteException _) {
      return Optional.empty();
    }
  }

  /// @param site the hosts as they were inspected for the build
  /// @param earlier the [#contents] before the build
  void after(Site site, Optional<RecoverySecrets> earlier) throws InterruptedException {
    ClusterSpec spec = site.survey().spec();
    if (spec.backup().isEmpty()) {
      return;
    }
    boolean isOutdated = earlier.isEmpty() || hasMoved(site) || !earlier.equals(contents(site));
    if (isOutdated && !(runner.canPrompt() && write(spec))) {
      runner.print(
          Message.of("cli.sheet.command", options.file().typed(), RecoverySheet.fileName(spec)));
    }
  }

  private static boolean hasMoved(Site site) {
    var changes = new Changes(site.survey().hostFacts().applied(), site.survey().spec());
    return Stream.of("backup.to", "backup.offsite")
        .anyMatch(field -> changes.formerValue(field).isPresent());
  }

  /// The home directory is no version-controlled one, and every browser can read it.
  private boolean write(ClusterSpec spec) throws InterruptedException {
    try {
      new SheetFile(cli, runner.cluster())
          .write(cli.context().home().resolve(RecoverySheet.fileName(spec)));
      return true;
    } catch (CliFailure | PlanningException | RemoteException _) {
      // The build has succeeded, and the command will say what stands in the way.
      return false;
    }
  }
}
