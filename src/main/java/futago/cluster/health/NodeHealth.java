package futago.cluster.health;

import com.fasterxml.jackson.annotation.JsonInclude;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DrbdConnection;
import futago.cluster.model.DrbdDevice;
import futago.cluster.model.DrbdRole;
import futago.cluster.model.NodeCondition;
import futago.cluster.model.NodeReport;
import futago.cluster.model.NodeState;
import futago.cluster.model.Tone;
import futago.text.Message;
import java.time.Duration;
import java.util.Optional;

/// The health of one node.
///
/// @param name the node's name
/// @param condition its state in Pacemaker; unknown without a current view from Pacemaker
/// @param answers whether it answered the poll
/// @param slow whether it is reachable, but too busy to answer in time
/// @param dc whether it is the designated controller (DC)
/// @param serves whether it runs the database
/// @param hasAddress whether it has the virtual IP
/// @param drbd its DRBD device, as reported by the node or else by its peer; empty if DRBD is down
///   or its state is unknown
/// @param copy the usability of its data
/// @param before its last report before it stopped responding; empty while it answers, or if there
///   is no earlier poll
public record NodeHealth(
    String name,
    NodeCondition condition,
    boolean answers,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean slow,
    boolean dc,
    boolean serves,
    boolean hasAddress,
    Optional<DrbdDevice> drbd,
    DataCopy copy,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Before> before) {
  /// The last known state of a node that has stopped responding.
  ///
  /// @param secondsAgo the age of that state
  /// @param drbd its DRBD device at that time
  public record Before(long secondsAgo, Optional<DrbdDevice> drbd) {
    Message age() {
      return TransientState.formatDuration(Duration.ofSeconds(secondsAgo));
    }

    Optional<Message> describe() {
      return drbd.map(each -> Message.of("cluster.copy.before", each.disk().toString(), age()));
    }
  }

  static NodeHealth of(NodeReport report, ClusterStatus status, PollMemory past) {
    Optional<String> here = Optional.of(report.node());
    Optional<NodeState> state = status.currentView().flatMap(view -> view.node(report.node()));
    Optional<DrbdDevice> drbd = report.drbd().or(() -> seenByPeer(report, status));
    return new NodeHealth(
        report.node(),
        state.map(NodeState::condition).orElse(NodeCondition.UNKNOWN),
        report.answered(),
        report.isSlow(),
        state.map(NodeState::dc).orElse(false),
        status.groupOn().equals(here),
        status.virtualIpOn().equals(here),
        drbd,
        drbd.map(device -> DataCopy.of(report.node(), device, status))
            .orElse(
                report.hasCompleteAnswer() && status.hasDrbd() ? DataCopy.DOWN : DataCopy.UNKNOWN),
        past.silent(report.node())
            .map(last ->
                new Before(
                    Duration.between(last.last(), status.taken()).toSeconds(), last.drbd())));
  }

  private static Optional<DrbdDevice> seenByPeer(NodeReport silent, ClusterStatus status) {
    return status.nodes().stream()
        .filter(peer -> !peer.equals(silent))
        .flatMap(peer -> peer.drbd().stream())
        .filter(device -> device.connection() == DrbdConnection.CONNECTED)
        .map(DrbdDevice::asSeenByPeer)
        .findFirst();
  }

  /// The node's state as text. A node that only Futago cannot reach might still be working in the
  /// cluster, so Pacemaker's state is included.
  public Message label() {
    if (mightWriteInIsolation()) {
      return Message.of("cluster.node.isolated");
    }
    return answers ? condition.label() : Message.of("cluster.and", condition.label(), silence());
  }

  private Message silence() {
    if (slow) {
      return Message.of("cluster.node.slow");
    }
    return before
        .map(each -> Message.of("cluster.node.silent-for", each.age()))
        .orElseGet(() -> Message.of("cluster.node.silent"));
  }

  /// Whether the node is DRBD Primary, and so might be writing, although its peer considers it
  /// offline or unclean.
  public boolean mightWriteInIsolation() {
    return answers
        && role() == DrbdRole.PRIMARY
        && (condition == NodeCondition.OFFLINE || condition == NodeCondition.UNCLEAN);
  }

  /// The severity for display.
  public Tone tone() {
    if (slow && condition.tone() != Tone.BAD) {
      return Tone.WARN;
    }
    return answers ? condition.tone() : Tone.BAD;
  }

  /// The node's DRBD role.
  public DrbdRole role() {
    return drbd.map(DrbdDevice::role).orElse(DrbdRole.UNKNOWN);
  }

  /// The DRBD disk state and what it means, or else the last known disk state.
  public Message data() {
    return drbd.map(device -> Message.of("cluster.copy", device.disk().toString(), copy.label()))
        .or(() -> before.flatMap(Before::describe))
        .orElseGet(copy::label);
  }
}
