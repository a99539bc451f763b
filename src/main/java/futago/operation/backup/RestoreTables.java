package futago.operation.backup;

import futago.engine.Stage;
import futago.operation.Proposal;
import futago.operation.database.RestoredRows;
import futago.remote.RemoteException;
import futago.stage.backup.BackupStages;
import futago.stage.backup.RestorePoint;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Restores tables, or a whole database, next to the live ones. Nothing is overwritten.
///
/// @param tables the tables to restore, or none for the database; `SCHEMA.*` selects a schema
/// @param rowsOnly whether to restore the tables without keys, triggers and privileges
public record RestoreTables(
    RestorePoint target, String database, List<String> tables, boolean rowsOnly)
    implements BackupOperation {
  @Override
  public String name() {
    return "restore";
  }

  @Override
  public Proposal propose(BackupState state) throws RemoteException, InterruptedException {
    Optional<RestorePoint> point = state.resolve(target);
    if (point.isEmpty()) {
      return state.unreachable(target);
    }
    Stage stage = BackupStages.importTables(point.get(), database, tables, rowsOnly);
    Message effect =
        Message.of(tables.isEmpty() ? "step.restore.database.why" : "step.restore.tables.why");
    Message source = Message.of("backups.target.database", database);
    Message what =
        tables.isEmpty()
            ? source
            : Message.of("backups.target.tables", database, String.join(", ", tables));
    return state
        .forThisDatabase(state.ready(stage, state.describe(point.get()), what, effect))
        .concluding(() -> conclusion(state, point.get()))
        .followedOnFailureBy(() -> state.afterFailure(name(), target));
  }

  private List<Message> conclusion(BackupState state, RestorePoint point)
      throws InterruptedException {
    if (tables.isEmpty()) {
      return List.of();
    }
    var lines = new ArrayList<>(List.of(Message.of("databases.restored")));
    lines.addAll(
        RestoredRows.afterRestore(
            state.cluster(), state.active().name(), database, point.suffix()));
    return List.copyOf(lines);
  }
}
