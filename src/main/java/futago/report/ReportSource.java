package futago.report;

import futago.cluster.health.History;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.GuardReport;
import futago.cluster.model.NodeReport;
import futago.cluster.reading.ClusterNodes;
import futago.cluster.reading.ClusterReader;
import futago.cluster.reading.HistoryReader;
import futago.operation.drill.DrillLog;
import futago.operation.drill.DrillResult;
import futago.platform.Platform;
import futago.platform.Platforms;
import futago.spec.ClusterSpec;
import futago.spec.PlatformName;
import futago.spec.WatchdogUse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The language-independent input of a report.
///
/// @param spec the cluster
/// @param platform the platform of its nodes
/// @param createdAt the creation time of the report
/// @param status the current cluster status; empty if no node was queried
/// @param versions the installed versions on each node that responded, by node name
/// @param history the runs from the journals
/// @param drills the drill results, oldest first
/// @param recorded the outages that the nodes have recorded
/// @param futagoVersion the Futago version, such as `Futago 1.0.0`
public record ReportSource(
    ClusterSpec spec,
    Platform platform,
    Instant createdAt,
    Optional<ClusterStatus> status,
    Map<String, NodeVersions> versions,
    PastRuns history,
    List<DrillResult> drills,
    History recorded,
    String futagoVersion) {
  /// Collects the input from the journals only. Contacts no node.
  ///
  /// @param state Futago's state directory
  /// @param clock supplies the creation time
  /// @param futago the Futago version
  /// @throws IOException if the state directory cannot be read
  public static ReportSource offline(
      ClusterSpec spec, Path state, InstantSource clock, String futago) throws IOException {
    PastRuns history = PastRuns.read(state, spec.name());
    return new ReportSource(
        spec,
        platform(spec, Optional.empty(), history),
        clock.instant(),
        Optional.empty(),
        Map.of(),
        history,
        new DrillLog(state, spec.name()).read(),
        History.NONE,
        futago);
  }

  /// Collects the input from the journals and the nodes. Unreachable nodes are not an error; the
  /// report mentions them.
  ///
  /// @param nodes the connections to both nodes
  /// @throws IOException if the state directory cannot be read
  /// @throws InterruptedException if the calling thread was interrupted
  public static ReportSource live(
      ClusterSpec spec, ClusterNodes nodes, Path state, InstantSource clock, String futago)
      throws IOException, InterruptedException {
    PastRuns history = PastRuns.read(state, spec.name());
    ClusterStatus status = new ClusterReader(spec, nodes, clock).read();
    Optional<ClusterStatus> read = Optional.of(status);
    Platform platform = platform(spec, read, history);
    List<String> answering =
        status.nodes().stream().filter(NodeReport::answered).map(NodeReport::node).toList();
    return new ReportSource(
        spec,
        platform,
        clock.instant(),
        read,
        NodeVersions.query(platform, spec, nodes, answering),
        history,
        new DrillLog(state, spec.name()).read(),
        answering.isEmpty()
            ? History.NONE
            : History.of(new HistoryReader(spec, nodes, clock).read()),
        futago);
  }

  /// Determines the platform from the nodes, else from the spec, else from the journals.
  private static Platform platform(
      ClusterSpec spec, Optional<ClusterStatus> status, PastRuns history) {
    PlatformName name =
        status
            .flatMap(ClusterStatus::platform)
            .or(spec::platform)
            .or(history::platform)
            .orElse(PlatformName.DEBIAN_COROSYNC);
    return Platforms.planned(name, spec);
  }

  /// The current cluster status, if at least one node responded.
  public Optional<ClusterStatus> liveStatus() {
    return status.filter(ClusterStatus::anyNodeAnswered);
  }

  /// Whether the cluster has a watchdog. If the spec leaves that open, the nodes' answers decide.
  WatchdogUse watchdog() {
    List<GuardReport> guards =
        status.stream()
            .flatMap(each -> each.nodes().stream())
            .flatMap(node -> node.guard().stream())
            .toList();
    if (WatchdogUse.of(spec) != WatchdogUse.UNKNOWN || guards.isEmpty()) {
      return WatchdogUse.of(spec);
    }
    return guards.stream().allMatch(GuardReport::watchdog) ? WatchdogUse.ON : WatchdogUse.OFF;
  }

  /// The latest run in which the cluster was verified.
  Optional<PastRun> verified() {
    return history.runs().stream().filter(PastRun::hasVerified).reduce((_, last) -> last);
  }
}
