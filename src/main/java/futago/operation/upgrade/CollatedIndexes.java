package futago.operation.upgrade;

import futago.cluster.health.StorageMessages;
import futago.cluster.model.Finding;
import futago.platform.program.NodeResult;
import futago.remote.RemoteException;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The indexes that the resource agent rebuilds when the database moves between two releases of the
/// operating system; see `agent/reindex.sh`.
record CollatedIndexes(List<NodeResult> results) {

  private static final int LISTED = 10;

  static CollatedIndexes read(UpgradeSite site) throws RemoteException, InterruptedException {
    return new CollatedIndexes(site.inspect("collations"));
  }

  /// Says what a move to the node costs, and what Futago cannot rebuild.
  List<Message> announcement(String target) {
    var lines = new ArrayList<Message>();
    List<NodeResult> collated = ofIndexes("collated").toList();
    lines.add(
        collated.isEmpty()
            ? Message.of("release.expect.switchover", target)
            : Message.of(
                "release.expect.reindex",
                target,
                collated.stream().mapToLong(each -> each.number(1)).sum(),
                StorageMessages.size(collated.stream().mapToLong(each -> each.number(2)).sum()),
                listed(collated.stream().map(each -> each.value(0))).orElseThrow()));
    objects("partitioned")
        .ifPresent(names -> lines.add(Message.of("release.note.partitioned", names)));
    listed(of("closed").map(each -> each.value(0)))
        .ifPresent(names -> lines.add(Message.of("release.note.closed", names)));
    return lines;
  }

  /// Names the invalid indexes, which include any that could not be rebuilt.
  Optional<Message> invalid() {
    return objects("invalid").map(names -> Message.of("release.note.invalid", names));
  }

  /// Present if the data disk has no room for the WAL of all indexes, which piles up if archiving
  /// is slow, and for the largest index with its sort files.
  Optional<Finding> lackOfSpace() {
    long needed =
        ofIndexes("collated").mapToLong(each -> each.number(2)).sum()
            + 2 * ofIndexes("collated").mapToLong(each -> each.number(3)).max().orElse(0);
    long free = Math.max(0, of("free").mapToLong(each -> each.number(0)).sum());
    return needed <= free
        ? Optional.empty()
        : Optional.of(
            Finding.of(
                "release.obstacle.index-space",
                StorageMessages.size(needed),
                StorageMessages.size(free)));
  }

  private Optional<String> objects(String code) {
    return listed(ofIndexes(code).map(each -> each.value(0) + "." + each.value(1)));
  }

  private static Optional<String> listed(Stream<String> names) {
    List<String> all = names.toList();
    return all.stream()
        .limit(LISTED)
        .reduce((one, other) -> one + ", " + other)
        .map(text -> all.size() > LISTED ? text + ", +" + (all.size() - LISTED) : text);
  }

  private Stream<NodeResult> ofIndexes(String code) {
    return of("index").map(NodeResult::inner).filter(each -> each.code().equals(code));
  }

  private Stream<NodeResult> of(String code) {
    return results.stream().filter(each -> each.code().equals(code));
  }
}
