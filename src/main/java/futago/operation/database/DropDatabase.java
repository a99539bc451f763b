package futago.operation.database;

import futago.cluster.catalog.ActiveServer;
import futago.cluster.catalog.Database;
import futago.cluster.sql.QueryException;
import futago.cluster.sql.Sql;
import futago.command.Shell;
import futago.engine.Plan;
import futago.operation.PlanningException;
import futago.operation.Proposal;
import futago.operation.TypedConfirmation;
import futago.remote.CommandResult;
import futago.remote.RemoteException;
import futago.stage.StepBuilder;
import futago.stage.backup.BackupStages;
import futago.text.Message;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Drops a database that nobody uses, after a backup or a dump of it.
///
/// @param dump the file for a dump in place of the cluster's backup
public record DropDatabase(String database, Optional<Path> dump) implements DatabaseOperation {
  /// Prints the last time at which the database exists, by the clock that the restore goes by.
  private static final String PRINT_TIME =
      "SELECT to_char(now(), '\"restorable at\" YYYY-MM-DD HH24:MI:SS.MSTZH:TZM')";

  @Override
  public String name() {
    return "database drop";
  }

  @Override
  public Proposal propose(RunningServer running)
      throws QueryException, PlanningException, RemoteException, InterruptedException {
    Database found = Names.database(running.catalog(), database);
    String name = found.name();
    if (name.equals(ActiveServer.MAINTENANCE)) {
      return Proposal.refused("databases.drop.built-in", name);
    }
    if (running.spec().postgresql().access().usedDatabase().equals(name)) {
      return Proposal.refused("databases.drop.in-spec", name);
    }
    if (found.sessions() > 0) {
      return Proposal.refused("databases.drop.in-use", name, found.sessions());
    }
    if (dump.isEmpty() && running.spec().backup().isEmpty()) {
      return Proposal.refused("databases.drop.no-backup", name);
    }
    Message what = Message.of("databases.drop", name, found.size(), found.owner());
    Proposal.Ready ready =
        dump.isPresent()
            ? afterDump(running, found, what, dump.get().toAbsolutePath())
            : afterBackup(running, found, what);
    return ready
        .confirmedByTyping(
            TypedConfirmation.ofObject(name, Message.of("databases.drop.type", name)))
        .concluding(() -> List.of(Message.of("databases.dropped", name)));
  }

  private static Proposal.Ready afterDump(
      RunningServer running, Database database, Message what, Path file) throws PlanningException {
    return running.ready(
        List.of(what, Message.of("databases.drop.dump-first", file.toString())),
        DumpDatabase.step(running.spec(), database, file),
        drop(running, database, List.of()));
  }

  private static Proposal.Ready afterBackup(
      RunningServer running, Database database, Message what) {
    StepBuilder drop =
        drop(running, database, List.of(PRINT_TIME)).readBy(new RestoreAdvice(database.name()));
    Plan plan = running.ready(List.of(), drop).plan().precededBy(BackupStages.backUp(false));
    return Proposal.ready(plan, List.of(what, Message.of("databases.drop.backup-first")));
  }

  private static StepBuilder drop(RunningServer running, Database database, List<String> before) {
    var statements = new ArrayList<>(before);
    statements.add("DROP DATABASE " + Sql.name(database.name()));
    return SqlSteps.step("database.drop")
        .runs(running.steps().each(ActiveServer.MAINTENANCE, statements));
  }

  /// Turns the printed time into the instruction for a restore.
  private static final class RestoreAdvice extends SqlSteps.ClientOutput {
    private static final String PREFIX = "restorable at ";

    private final String database;

    RestoreAdvice(String database) {
      this.database = database;
    }

    @Override
    public boolean hides(String line) {
      return line.startsWith(PREFIX);
    }

    @Override
    public List<Message> notices(CommandResult result) {
      return result
          .output()
          .lines()
          .filter(line -> result.succeeded() && line.startsWith(PREFIX))
          .map(line ->
              Message.of(
                  "databases.dropped.undo", Shell.quote(database), line.substring(PREFIX.length())))
          .toList();
    }
  }
}
