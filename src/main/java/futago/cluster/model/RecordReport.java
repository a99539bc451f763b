package futago.cluster.model;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.List;

/// What the service `futago-record` on one node knows about the witness's record of who has the
/// current data.
///
/// @param running whether the service has reported recently; if not, nothing else is known
/// @param standing what the record means for this node's copy
/// @param holders the nodes that the record named when it last answered
/// @param agreement this node's part in the agreement to continue without the witness
/// @param unreachable whether the record has stayed away for longer than one failed request
/// @param error why the last request failed, in the words of `ssh`; empty if unknown
public record RecordReport(
    boolean running,
    Standing standing,
    List<String> holders,
    Agreement agreement,
    boolean unreachable,
    String error) {
  public static final RecordReport STOPPED =
      new RecordReport(false, Standing.UNKNOWN, List.of(), Agreement.NONE, false, "");

  public RecordReport {
    holders = List.copyOf(holders);
  }

  /// What the record means for one node's copy.
  public enum Standing {
    /// The record names the node, and its disk has not gone back in time.
    HOLDER,
    /// The peer is the sole holder.
    BEHIND,
    /// The disk has gone back in time, or the owner has chosen the other copy.
    OLDER,
    /// The record says nothing about this database.
    BLANK,
    /// The last request has failed.
    AWAY,
    /// No complete copy is attached to DRBD.
    INCOMPLETE,
    /// The stamp on the disk cannot be read.
    UNREADABLE,
    /// The service has not asked yet.
    UNKNOWN
  }

  /// One node's part in the agreement to continue without the witness.
  public enum Agreement {
    NONE,
    /// The node has promised not to take over.
    PROMISED,
    /// The peer has promised, so this node may write alone.
    LEAVE
  }

  /// Whether the node could take over. One failed request does not change the answer.
  public boolean allowsTakeoverBy(String node) {
    boolean isRetrying = standing == Standing.AWAY && !unreachable && holders.contains(node);
    return agreement != Agreement.PROMISED && (standing == Standing.HOLDER || isRetrying);
  }

  /// Whether the record asks for data that no disk has, because every holder's disk is older.
  public static boolean outranksBothDisks(List<NodeReport> nodes) {
    List<String> older =
        nodes.stream()
            .filter(node -> node.hasStanding(Standing.OLDER))
            .map(NodeReport::node)
            .toList();
    return nodes.stream()
        .flatMap(node -> node.record().stream())
        .anyMatch(
            report -> report.standing() == Standing.OLDER && older.containsAll(report.holders()));
  }

  /// Whether the record has just answered, and is about this node's database.
  @JsonIgnore
  public boolean isConclusive() {
    return standing == Standing.HOLDER || standing == Standing.BEHIND || standing == Standing.OLDER;
  }
}
