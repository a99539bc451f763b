package futago.cluster.catalog;

import futago.cluster.sql.QueryException;
import futago.cluster.sql.Rows;
import futago.command.Template;
import futago.remote.RemoteException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Gatherers;

/// Runs `contents.sql` in many databases. Most of the time goes into connecting to each, so a few
/// sessions share the work.
final class DatabaseContents {
  private static final int MOST_SESSIONS = 3;
  private static final int FEWEST_PER_SESSION = 8;

  private DatabaseContents() {}

  /// For a single database, it is cheap to also examine the roles that cannot connect.
  static Rows read(ActiveServer server, List<String> databases)
      throws QueryException, RemoteException, InterruptedException {
    String query =
        Template.render(
            "databases/contents.sql",
            Map.of("mark", RestoredTable.MARK, "everyRole", databases.size() == 1));
    int share = Math.max(FEWEST_PER_SESSION, Math.ceilDiv(databases.size(), MOST_SESSIONS));
    List<Callable<List<String>>> parts =
        databases.stream()
            .gather(Gatherers.windowFixed(share))
            .<Callable<List<String>>>map(part -> () -> inEach(server, part, query))
            .toList();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var lines = new ArrayList<String>();
      for (Future<List<String>> answer : threads.invokeAll(parts)) {
        lines.addAll(answer.get());
      }
      return Rows.of(lines);
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case QueryException failed -> throw failed;
        case RemoteException lost -> throw lost;
        case Throwable other -> throw new IllegalStateException(other);
      }
    }
  }

  /// A database that cannot be read ends the script, which then continues after it.
  private static List<String> inEach(ActiveServer server, List<String> databases, String query)
      throws QueryException, RemoteException, InterruptedException {
    var lines = new ArrayList<String>();
    for (int next = 0; next < databases.size(); next++) {
      List<String> answer = server.queryEach(databases.subList(next, databases.size()), query);
      lines.addAll(answer);
      next += Rows.of(answer).texts("read", "database").size();
    }
    return lines;
  }
}
