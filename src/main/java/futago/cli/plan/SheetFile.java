package futago.cli.plan;

import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.operation.ClusterContext;
import futago.operation.PlanningException;
import futago.operation.recover.RecoverySecrets;
import futago.remote.RemoteException;
import futago.report.RecoverySheet;
import futago.text.FileErrors;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.time.LocalDate;

/// Writes the recovery sheet for a command.
public record SheetFile(Cli cli, ClusterContext cluster) {
  /// Writes a new file, and says what to do with it.
  public void write(Path file)
      throws CliFailure, PlanningException, RemoteException, InterruptedException {
    LocalDate today = LocalDate.now(cli.context().clock());
    var sheet =
        new RecoverySheet(cluster.spec(), RecoverySecrets.read(cluster), cli.texts(), today);
    try {
      sheet.writeNew(file);
    } catch (FileAlreadyExistsException _) {
      throw new CliFailure(ExitStatus.REFUSED, "sheet.exists", file.toString());
    } catch (IOException e) {
      throw new CliFailure(
          ExitStatus.FAILED, "recover.not-written", file.toString(), FileErrors.reason(e));
    }
    cli.report("sheet.written", file.toString());
  }
}
