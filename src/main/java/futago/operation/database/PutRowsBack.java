package futago.operation.database;

import futago.cluster.catalog.ActiveServer;
import futago.cluster.catalog.Catalog;
import futago.cluster.catalog.Comparison;
import futago.cluster.catalog.RestoredTable;
import futago.cluster.catalog.TablePair;
import futago.cluster.health.StorageMessages;
import futago.cluster.sql.QueryException;
import futago.command.Run;
import futago.operation.PlanningException;
import futago.operation.Proposal;
import futago.remote.RemoteException;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;

/// Inserts the rows of a restored table that its original lacks, in one transaction. No existing
/// row changes.
public record PutRowsBack(String database, String table) implements DatabaseOperation {
  @Override
  public String name() {
    return "database put-back";
  }

  @Override
  public Proposal propose(RunningServer running)
      throws QueryException, PlanningException, RemoteException, InterruptedException {
    Catalog catalog = running.catalog(database);
    RestoredTable copy = Names.restoredTable(catalog, database, table);
    if (copy.original().isEmpty()) {
      return Proposal.refused("databases.no-original", copy.name());
    }
    TablePair tables = TablePair.read(running.server(), copy);
    Comparison before = tables.compare(running.server());
    if (before.missing() == 0) {
      return new Proposal.NothingToDo(before.describe(tables));
    }
    long needed = tables.bytesToPutBack(before);
    if (needed > tables.freeBytes()) {
      return Proposal.refused(
          "databases.put-back.space",
          StorageMessages.size(needed),
          StorageMessages.size(tables.freeBytes()));
    }
    Run insert =
        running
            .steps()
            .script(
                copy.database(),
                tables.putBackScript(),
                tables.putBack(),
                Message.of("databases.brief.as-owner"));
    Proposal.Ready ready =
        running
            .ready(
                List.of(
                    before.describe(tables),
                    Message.of("databases.put-back", before.missing(), tables.original())),
                SqlSteps.step("database.put-back").runs(insert))
            .concluding(() -> conclusion(running.server(), tables));
    return before.hasKey()
        ? ready
        : ready.warning(Message.of("databases.put-back.no-key", tables.original()));
  }

  /// A trigger can change or discard a row, so the tables are compared again.
  private static List<Message> conclusion(ActiveServer server, TablePair tables)
      throws InterruptedException {
    var lines = new ArrayList<>(List.of(Message.of("databases.put-back.done", tables.original())));
    try {
      lines.addAll(RestoredRows.describe(server, tables.copy()));
    } catch (QueryException e) {
      lines.add(Message.of("databases.not-compared", e.getMessage()));
    } catch (RemoteException e) {
      lines.add(Message.of("databases.not-compared", e.userMessage()));
    }
    return lines;
  }
}
