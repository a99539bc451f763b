package futago.operation.database;

import futago.cluster.catalog.ActiveServer;
import futago.cluster.catalog.Catalog;
import futago.cluster.catalog.Comparison;
import futago.cluster.catalog.RestoredTable;
import futago.cluster.catalog.TablePair;
import futago.cluster.sql.QueryException;
import futago.command.Shell;
import futago.operation.ClusterContext;
import futago.remote.RemoteException;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;

/// Says what a restored table still has to offer.
public final class RestoredRows {
  private RestoredRows() {}

  /// Compares the tables that a restore has just created. A failure is part of the description.
  ///
  /// @param suffix the end of their names
  public static List<Message> afterRestore(
      ClusterContext cluster, String node, String database, String suffix)
      throws InterruptedException {
    var lines = new ArrayList<Message>();
    try {
      var server = new ActiveServer(cluster.spec(), cluster.nodes().get(node));
      for (RestoredTable copy : Catalog.read(server, database::equals).restoredTables()) {
        if (copy.name().replace("\"", "").endsWith(suffix) && copy.original().isPresent()) {
          lines.addAll(describe(server, copy));
        }
      }
    } catch (QueryException e) {
      lines.add(Message.of("databases.not-compared", e.getMessage()));
    } catch (RemoteException e) {
      lines.add(Message.of("databases.not-compared", e.userMessage()));
    }
    return lines;
  }

  /// Compares a restored table with its original, and says how to continue.
  public static List<Message> describe(ActiveServer server, RestoredTable copy)
      throws QueryException, RemoteException, InterruptedException {
    String arguments = Shell.quote(List.of(copy.name(), "--database", copy.database()));
    Message drop = Message.of("databases.next.drop-copy", arguments);
    if (copy.original().isEmpty()) {
      return List.of(Message.of("databases.no-original", copy.name()), drop);
    }
    TablePair tables = TablePair.read(server, copy);
    Comparison comparison = tables.compare(server);
    return comparison.missing() == 0
        ? List.of(comparison.describe(tables), drop)
        : List.of(
            comparison.describe(tables), Message.of("databases.next.put-back", arguments), drop);
  }
}
