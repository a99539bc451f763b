package futago.ui.diagram;

import futago.cluster.health.Replication;
import futago.cluster.model.Tone;
import futago.spec.ClusterSpec;
import futago.text.Message;
import futago.ui.probe.Downtime;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The content of the cluster diagram at one point in time.
///
/// @param address the virtual IP
/// @param hosts both nodes, in the order of the spec
/// @param isOutage whether clients cannot write
/// @param tally the figure opposite the downtime
/// @param isStale whether the nodes have stopped responding since
public record Diagram(
    String address,
    List<Host> hosts,
    Links links,
    boolean hasFenceDevices,
    boolean isOutage,
    Downtime.Reading downtime,
    Optional<Tally> tally,
    boolean isStale) {
  public Diagram {
    hosts = List.copyOf(hosts);
  }

  /// What has become of the clients' rows, such as "0 rows lost".
  public record Tally(Message figure, Message detail, Tone tone) {}

  /// Returns a healthy cluster, as an illustration.
  public static Diagram example(ClusterSpec spec, Message row) {
    List<Host.Row> rows =
        List.of(new Host.Row(Message.of("diagram.row", 1, row), Host.Row.Kind.STORED));
    Message details = Message.of("ui.welcome.title");
    return new Diagram(
        spec.virtualIp().address(),
        List.of(
            new Host(
                spec.firstNode().name(),
                details,
                Host.State.ACTIVE,
                Host.Resource.RUNNING,
                Host.Resource.RUNNING,
                true,
                Host.Disk.IN_USE,
                rows),
            new Host(
                spec.secondNode().name(),
                details,
                Host.State.STANDBY,
                Host.Resource.ABSENT,
                Host.Resource.ABSENT,
                false,
                Host.Disk.MIRRORED,
                rows)),
        new Links(
            Replication.State.CONNECTED,
            Replication.Direction.RIGHT,
            Message.of("diagram.link.mirroring"),
            false,
            Optional.empty(),
            Optional.empty()),
        false,
        false,
        Downtime.Reading.NONE,
        Optional.empty(),
        false);
  }

  /// Returns a copy whose counter no longer runs.
  public Diagram stoppedAt(Instant now) {
    return new Diagram(
        address, hosts, links, hasFenceDevices, isOutage, downtime.stoppedAt(now), tally, isStale);
  }

  /// Returns a copy without the upper bound for a past outage, which would contradict a measured
  /// figure.
  public Diagram withoutEstimate() {
    return downtime.measured() || downtime.since().isPresent()
        ? this
        : new Diagram(
            address,
            hosts,
            links,
            hasFenceDevices,
            isOutage,
            Downtime.Reading.NONE,
            tally,
            isStale);
  }

  /// Returns a copy without rows and figures.
  public Diagram withoutHistory() {
    return new Diagram(
        address,
        hosts.stream().map(host -> host.withRows(List.of())).toList(),
        links,
        hasFenceDevices,
        isOutage,
        Downtime.Reading.NONE,
        Optional.empty(),
        isStale);
  }
}
