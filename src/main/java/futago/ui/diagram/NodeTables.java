package futago.ui.diagram;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DrbdDevice;
import futago.practice.workshop.GuestBook;
import futago.practice.workshop.GuestBookState;
import futago.text.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The guest book rows on each node's disk. A standby cannot be queried, so its rows are those that
/// the active node had while DRBD reported both disks as up to date.
///
/// @param onDisk the rows by node
/// @param book the result of the latest read
public record NodeTables(Map<String, List<GuestBook.Entry>> onDisk, GuestBookState book) {
  public static final NodeTables NONE = new NodeTables(Map.of(), GuestBookState.UNREAD);

  public NodeTables {
    onDisk = Map.copyOf(onDisk);
  }

  /// Returns the tables after a read or a new status.
  public NodeTables after(GuestBookState read, ClusterStatus status, Faults faults) {
    var all = new HashMap<>(read.tables().isEmpty() ? Map.of() : onDisk);
    all.putAll(read.tables());
    boolean mirrored =
        !faults.stopReplication()
            && read.tables().size() == 1
            && status.nodes().stream()
                .allMatch(report -> report.drbd().filter(DrbdDevice::isSameOnBoth).isPresent());
    if (mirrored) {
      status
          .nodes()
          .forEach(report -> all.put(report.node(), read.tables().firstEntry().getValue()));
    }
    return new NodeTables(all, read);
  }

  int lostCount() {
    return book.lost().size();
  }

  /// The rows that only this node has, in a split brain.
  public List<String> onlyOn(String node) {
    return onDisk.getOrDefault(node, List.of()).stream()
        .filter(book::isOnOneSide)
        .map(GuestBook.Entry::shortMessage)
        .toList();
  }

  List<Host.Row> rowsOn(String node) {
    var rows = new ArrayList<Host.Row>();
    for (GuestBook.Entry entry : onDisk.getOrDefault(node, List.of())) {
      if (!book.lost().contains(entry)) {
        rows.add(
            new Host.Row(
                Message.of("diagram.row", rows.size() + 1, entry.shortMessage()),
                book.isOnOneSide(entry) ? Host.Row.Kind.ONE_SIDED : Host.Row.Kind.STORED));
      }
    }
    book.lost().stream()
        .filter(entry -> entry.node().equals(node))
        .forEach(entry ->
            rows.add(
                new Host.Row(
                    Message.of("diagram.row.lost", entry.shortMessage()), Host.Row.Kind.LOST)));
    return rows.subList(Math.max(0, rows.size() - HostView.ROWS), rows.size());
  }
}
