package futago.practice.workshop;

import futago.cluster.model.ClusterStatus;
import futago.practice.workshop.GuestBook.Entry;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// What is known about the guest book from reading it. A row counts as lost only if a database that
/// is the only remaining copy answers without it.
///
/// @param tables the rows last read on each node; there are two tables from the start of a split
///   brain until its repair
/// @param answering the nodes whose database answered the last read
/// @param known all rows that were ever committed or read
/// @param lost the known rows that no longer exist
/// @param reads the number of reads that were answered
public record GuestBookState(
    SortedMap<String, List<Entry>> tables,
    Set<String> answering,
    Set<Entry> known,
    List<Entry> lost,
    long reads) {
  public static final GuestBookState UNREAD =
      new GuestBookState(new TreeMap<>(), Set.of(), Set.of(), List.of(), 0);

  /// Returns the state after a row was committed.
  public GuestBookState committed(Entry entry) {
    var more = new HashSet<>(known);
    more.add(entry);
    return new GuestBookState(tables, answering, more, lost, reads);
  }

  /// Returns the state after the user's own SQL, which might have deleted rows on purpose. In a
  /// split brain, all rows are remembered, so that the repair shows which are lost.
  public GuestBookState forgetting() {
    return isSplit() ? this : new GuestBookState(tables, answering, Set.copyOf(lost), lost, reads);
  }

  /// Returns the state without the rows that were lost so far.
  public GuestBookState withoutLost() {
    var rest = new HashSet<>(known);
    lost.forEach(rest::remove);
    return new GuestBookState(tables, answering, rest, List.of(), reads);
  }

  /// Returns the state after a read.
  ///
  /// @param read the rows of each node that answered
  /// @param status the cluster's status at the time
  public GuestBookState after(Map<String, List<Entry>> read, ClusterStatus status) {
    if (read.isEmpty()) {
      return new GuestBookState(tables, Set.of(), known, lost, reads);
    }
    var seen = new HashSet<>(known);
    read.values().forEach(seen::addAll);
    boolean twoCopies =
        read.size() > 1 || status.splitBrain() || (isSplit() && !status.hasFullRedundancy());
    var latest = new TreeMap<String, List<Entry>>(twoCopies ? tables : Map.of());
    latest.putAll(read);
    List<Entry> missing = lost;
    if (!twoCopies && !status.partitioned()) {
      Set<Entry> present = Set.copyOf(latest.firstEntry().getValue());
      missing =
          seen.stream()
              .filter(entry -> !present.contains(entry))
              .sorted(Comparator.comparingLong(Entry::id))
              .toList();
    }
    return new GuestBookState(latest, Set.copyOf(read.keySet()), seen, missing, reads + 1);
  }

  /// Whether each node has its own copy of the table.
  public boolean isSplit() {
    return tables.size() > 1;
  }

  /// Whether only one of the two copies has the row.
  public boolean isOnOneSide(Entry entry) {
    return isSplit() && !tables.values().stream().allMatch(rows -> rows.contains(entry));
  }

  /// Whether each copy has a row that the other lacks.
  public boolean hasDiverged() {
    return isSplit()
        && tables.values().stream().allMatch(rows -> rows.stream().anyMatch(this::isOnOneSide));
  }
}
