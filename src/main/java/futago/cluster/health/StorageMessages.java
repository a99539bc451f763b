package futago.cluster.health;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DataDisk;
import futago.cluster.model.Rollback;
import futago.cluster.model.Thaw;
import futago.text.Message;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;

/// The state of the data disk in sentences, for `status` and the report.
public final class StorageMessages {
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm");
  private static final double MIB = 1 << 20;
  private static final double GIB = 1 << 30;

  private StorageMessages() {}

  /// Free space, the reserve and the last verification if the disk is mounted, then recent events.
  public static List<Message> of(ClusterStatus status, ZoneId zone) {
    var lines = new ArrayList<Message>();
    status.dataDisk().ifPresent(disk -> lines.addAll(of(disk, zone)));
    RollbackFindings.recent(status).forEach(last -> lines.add(rollback(last, zone)));
    status.nodes().stream()
        .flatMap(report -> report.health().stream())
        .flatMap(health -> health.lastThaw().stream())
        .forEach(last -> lines.add(thaw(last, zone)));
    return lines;
  }

  private static List<Message> of(DataDisk disk, ZoneId zone) {
    var lines = new ArrayList<Message>();
    lines.add(Message.of("storage.space", size(disk.availableBytes()), size(disk.sizeBytes())));
    disk.growingToBytes().ifPresent(bytes -> lines.add(Message.of("storage.growing", size(bytes))));
    disk.keptVersion().ifPresent(version -> lines.add(Message.of("storage.kept", version)));
    if (disk.reserve().isPresent()) {
      lines.add(
          switch (disk.reserve().get()) {
            case HELD -> Message.of("storage.reserve.held");
            case RELEASED -> Message.of("storage.reserve.released");
            case ABSENT -> Message.of("storage.reserve.absent");
          });
      lines.add(
          disk.verification()
              .map(last -> verification(last, zone))
              .orElseGet(() -> Message.of("storage.verified.never")));
    }
    return lines;
  }

  private static Message verification(DataDisk.Verification last, ZoneId zone) {
    String time = TIME.format(last.finished().atZone(zone));
    return last.differingKib() == 0
        ? Message.of("storage.verified.same", time)
        : Message.of("storage.verified.differs", time, last.differingKib());
  }

  private static Message rollback(Rollback last, ZoneId zone) {
    String detected = TIME.format(last.detected().atZone(zone));
    return last.dataTime()
        .map(time -> TIME.format(time.atZone(zone)))
        .map(time -> Message.of("health.rollback.last-dated", last.node(), detected, time))
        .orElseGet(() -> Message.of("health.rollback.last", last.node(), detected));
  }

  private static Message thaw(Thaw last, ZoneId zone) {
    String time = TIME.format(last.time().atZone(zone));
    return Message.of("health.last-thaw", last.node(), String.join(", ", last.fileSystems()), time);
  }

  /// A size in MiB or GiB.
  public static Message size(long bytes) {
    return bytes < GIB
        ? Message.of("storage.mib", bytes / MIB)
        : Message.of("storage.gib", bytes / GIB);
  }
}
