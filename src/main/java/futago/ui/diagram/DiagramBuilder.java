package futago.ui.diagram;

import futago.cluster.health.ServiceState;
import futago.cluster.health.StorageMessages;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.NodeReport;
import futago.cluster.model.Tone;
import futago.spec.ClusterSpec;
import futago.text.Message;
import futago.ui.probe.Downtime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Converts what is known about a cluster to a [Diagram].
///
/// @param tables the guest book on each node's disk; empty if nobody has read it
/// @param databaseBytes the size of the databases, if it is known
public record DiagramBuilder(
    ClusterSpec spec,
    Observation seen,
    Faults faults,
    Optional<NodeTables> tables,
    Optional<Long> databaseBytes) {

  /// What a client has seen.
  ///
  /// @param isWriting whether the test client is writing or has just written, so that it decides
  ///   about an outage
  /// @param tally what has become of its rows
  public record Client(
      Downtime.Reading downtime, boolean isWriting, Optional<Diagram.Tally> tally) {
    public static final Client NONE = new Client(Downtime.Reading.NONE, false, Optional.empty());
  }

  /// Returns what to draw.
  ///
  /// @param isStale whether the nodes have stopped responding since the observation
  public Diagram build(Client client, boolean isStale) {
    ClusterStatus status = seen.status();
    boolean isOutage =
        client.downtime().since().isPresent()
            || (!client.isWriting() && faults.serviceIn(status) == ServiceState.DOWN);
    List<Host> hosts =
        spec.nodes().stream()
            .map(node -> new HostBuilder(node, seen, faults))
            .map(host -> host.build(isOutage, rows(host)))
            .toList();
    return new Diagram(
        status.virtualIp(),
        hosts,
        Links.of(spec, seen, faults),
        spec.hasFenceDevices(),
        isOutage,
        client.downtime(),
        dataAtRisk(hosts).or(client::tally),
        isStale && faults.off().size() < hosts.size());
  }

  private Optional<Diagram.Tally> dataAtRisk(List<Host> hosts) {
    if (hosts.stream().anyMatch(host -> host.disk() == Host.Disk.DIVERGED)) {
      return Optional.of(
          new Diagram.Tally(
              Message.of("diagram.tally.split"),
              Message.of("diagram.tally.split.detail"),
              Tone.BAD));
    }
    return tables
        .map(NodeTables::lostCount)
        .filter(lost -> lost > 0)
        .map(lost ->
            new Diagram.Tally(
                Message.of("diagram.tally.lost", lost),
                Message.of("diagram.tally.lost.detail"),
                Tone.BAD));
  }

  private List<Host.Row> rows(HostBuilder host) {
    return tables.map(all -> all.rowsOn(host.node().name())).orElseGet(() -> facts(host));
  }

  private List<Host.Row> facts(HostBuilder host) {
    NodeReport report = seen.status().report(host.node().name()).orElseThrow();
    var facts = new ArrayList<Message>();
    if (seen.status().service().builtByFutago()) {
      facts.add(
          Message.of(
              "diagram.fact.device",
              report.isPrimary() ? spec.drbd().mount() : spec.drbd().device()));
    }
    report
        .dataDisk()
        .ifPresent(disk -> {
          facts.add(
              Message.of(
                  "diagram.fact.free",
                  StorageMessages.size(disk.availableBytes()),
                  StorageMessages.size(disk.sizeBytes())));
          databaseBytes.ifPresent(
              bytes -> facts.add(Message.of("diagram.fact.size", StorageMessages.size(bytes))));
        });
    List<String> others = host.otherResources();
    if (!others.isEmpty()) {
      facts.add(Message.of("diagram.fact.others", String.join(", ", others)));
    }
    return facts.stream().map(fact -> new Host.Row(fact, Host.Row.Kind.FACT)).toList();
  }
}
