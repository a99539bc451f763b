package futago.cluster.model;

import futago.text.Message;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// One side of a split brain, with the facts that help the user to choose which data to keep.
///
/// @param node the node's name
/// @param device the node's DRBD device; empty while it is down
/// @param generations the generation identifiers as `drbdadm get-gi` prints them; empty if
///   unavailable
/// @param disconnectedAt when the node lost its peer; empty if that is no longer in the kernel log
/// @param mounted whether the file system is mounted on the node, so that it might be receiving
///   writes
/// @param written the last known write to the file system, by the node's clock; empty if unknown
public record SplitBrainSide(
    String node,
    Optional<DrbdDevice> device,
    String generations,
    Optional<Instant> disconnectedAt,
    boolean mounted,
    Optional<Instant> written) {
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

  /// Describes the side, one fact per line, without the node's name.
  ///
  /// @param zone the user's time zone
  public List<Message> lines(ZoneId zone) {
    var lines = new ArrayList<Message>();
    device.ifPresent(drbd -> {
      lines.add(
          Message.of(
              "cluster.side.state",
              drbd.role().toString(),
              drbd.disk().toString(),
              drbd.connection().toString()));
      lines.add(Message.of("cluster.side.changed", drbd.outOfSyncKib()));
    });
    if (mounted) {
      lines.add(Message.of("cluster.side.mounted"));
    } else {
      lines.add(
          written
              .map(time -> Message.of("cluster.side.written", TIME.format(time.atZone(zone))))
              .orElseGet(() -> Message.of("cluster.side.written-unknown")));
    }
    lines.add(
        disconnectedAt
            .map(time -> Message.of("cluster.side.parted", TIME.format(time.atZone(zone))))
            .orElseGet(() -> Message.of("cluster.side.parted-unknown")));
    return lines;
  }

  /// DRBD's generation identifiers, for experts.
  public Optional<Message> identifiers() {
    return Optional.of(Message.of("cluster.side.generations", generations))
        .filter(_ -> !generations.isEmpty());
  }
}
