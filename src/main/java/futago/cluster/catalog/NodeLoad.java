package futago.cluster.catalog;

import futago.cluster.sql.QueryException;
import futago.cluster.sql.Rows;
import futago.command.Run;
import futago.command.Template;
import futago.remote.CommandResult;
import futago.remote.RemoteException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/// How busy the active node is, in percent.
///
/// @param disk the share of the time in which the data disk had work; empty if it keeps no count
public record NodeLoad(
    int processors, int cpu, long memoryBytes, int memory, Optional<Integer> disk) {
  /// The unit of `/proc/stat`.
  private static final int MILLIS_PER_TICK = 10;

  private record Node(int processors, long totalKib, long availableKib) {}

  private record Sample(long busyTicks, long idleTicks, Optional<Long> diskMillis) {}

  static NodeLoad read(ActiveServer server)
      throws QueryException, RemoteException, InterruptedException {
    Run sample =
        Run.script(Template.render("databases/load.sh", Map.of()), server.spec().drbd().mount());
    CommandResult result = server.node().run(sample.within(Duration.ofSeconds(30)));
    if (!result.succeeded()) {
      throw new QueryException(result.error());
    }
    return of(Rows.of(result.output().lines().toList()));
  }

  static NodeLoad of(Rows rows) throws QueryException {
    Node node = rows.single("node", Node.class);
    Sample first = rows.single("sample", Sample.class);
    Sample last = rows.all("sample", Sample.class).getLast();
    long busy = last.busyTicks() - first.busyTicks();
    long ticks = busy + last.idleTicks() - first.idleTicks();
    long millis = ticks * MILLIS_PER_TICK / node.processors();
    return new NodeLoad(
        node.processors(),
        percent(busy, ticks),
        node.totalKib() * 1024,
        percent(node.totalKib() - node.availableKib(), node.totalKib()),
        first
            .diskMillis()
            .flatMap(before -> last.diskMillis().map(after -> percent(after - before, millis))));
  }

  private static int percent(long part, long whole) {
    return Math.clamp(Math.round(100.0 * part / Math.max(1, whole)), 0, 100);
  }
}
