package futago.operation.database;

import futago.cluster.catalog.Catalog;
import futago.cluster.catalog.Comparison;
import futago.cluster.catalog.RestoredTable;
import futago.cluster.catalog.TablePair;
import futago.cluster.sql.QueryException;
import futago.operation.PlanningException;
import futago.operation.Proposal;
import futago.operation.TypedConfirmation;
import futago.remote.RemoteException;
import futago.text.Message;
import java.util.List;

/// Drops a restored table. If it has rows that are nowhere else, the user must type its name.
public record DropRestoredTable(String database, String table) implements DatabaseOperation {
  @Override
  public String name() {
    return "database drop-copy";
  }

  @Override
  public Proposal propose(RunningServer running)
      throws QueryException, PlanningException, RemoteException, InterruptedException {
    Catalog catalog = running.catalog(database);
    RestoredTable copy = Names.restoredTable(catalog, database, table);
    Message finding = Message.of("databases.no-original", copy.name());
    boolean isRedundant = false;
    if (copy.original().isPresent()) {
      try {
        TablePair tables = TablePair.read(running.server(), copy);
        Comparison comparison = tables.compare(running.server());
        finding = comparison.describe(tables);
        isRedundant = comparison.addsNothing() && tables.lostColumns().isEmpty();
      } catch (QueryException e) {
        finding = Message.of("databases.not-compared", e.getMessage());
      }
    }
    Proposal.Ready ready =
        running
            .ready(
                List.of(finding, Message.of("databases.drop-copy", copy.name())),
                SqlSteps.step("database.drop-copy")
                    .runs(
                        running
                            .steps()
                            .each(copy.database(), List.of("DROP TABLE " + copy.name()))))
            .concluding(() -> List.of(Message.of("databases.drop-copy.done", copy.name())));
    return isRedundant
        ? ready
        : ready.confirmedByTyping(
            TypedConfirmation.ofObject(
                copy.name(), Message.of("databases.drop.type", copy.name())));
  }
}
