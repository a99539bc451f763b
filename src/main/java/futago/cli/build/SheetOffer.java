package futago.cli.build;

import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.plan.OperationRunner;
import futago.cli.plan.PlanOptions;
import futago.cli.plan.SheetFile;
import futago.operation.PlanningException;
import futago.operation.build.Site;
import futago.remote.RemoteException;
import futago.report.RecoverySheet;
import futago.spec.ClusterSpec;
import futago.spec.SpecFields;
import futago.text.Message;
import java.util.Optional;
import java.util.stream.Stream;

/// Ends a build that has changed where the backups are with the recovery sheet. A script gets only
/// the command, because nobody would delete the file with its secrets.
record SheetOffer(Cli cli, PlanOptions options, OperationRunner runner) {
  /// @param before the hosts as they were inspected for the build
  void after(Site before) throws InterruptedException {
    ClusterSpec spec = before.survey().spec();
    if (spec.backup().isPresent() && isOutdated(before) && !(runner.canPrompt() && write(spec))) {
      runner.print(
          Message.of("cli.sheet.command", options.file().typed(), RecoverySheet.fileName(spec)));
    }
  }

  private static boolean isOutdated(Site before) {
    return !before.survey().backedUp()
        || Stream.of("backup.to", "backup.offsite")
            .anyMatch(field ->
                !Optional.ofNullable(SpecFields.of(before.survey().spec()).get(field))
                    .equals(before.survey().hostFacts().applied().value(field)));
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
