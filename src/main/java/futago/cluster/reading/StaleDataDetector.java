package futago.cluster.reading;

import futago.cluster.model.DrbdDevice;
import futago.cluster.model.DrbdDisk;
import futago.cluster.model.DrbdFenceConstraint;
import futago.cluster.model.NodeReport;
import futago.cluster.model.PacemakerService;
import futago.cluster.model.PacemakerView;
import futago.cluster.model.RecordReport;
import futago.cluster.model.RecordReport.Standing;
import futago.cluster.model.StaleData;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Detects a node whose data is older than its peer's.
final class StaleDataDetector {
  private StaleDataDetector() {}

  /// Finds the node with stale data. Empty if the nodes are in sync or in a split brain, or if
  /// neither has the latest data.
  ///
  /// @param view Pacemaker's view. Without a witness, it has DRBD's fencing constraint, which
  ///   survives a restart of either node
  static Optional<StaleData> detect(List<NodeAnswer> answers, Optional<PacemakerView> view) {
    List<NodeReport> reports = answers.stream().map(NodeAnswer::report).toList();
    if (SplitBrain.provenBy(answers)
        || devices(answers).anyMatch(DrbdDevice::isSameOnBoth)
        || RecordReport.outranksBothDisks(reports)) {
      return Optional.empty();
    }
    Set<String> names = answers.stream().map(StaleDataDetector::name).collect(Collectors.toSet());
    Optional<String> newest =
        view.flatMap(PacemakerView::fence)
            .map(DrbdFenceConstraint::newestOn)
            .filter(names::contains)
            .or(() -> newestByRecord(reports).filter(names::contains))
            .or(() -> newestByDrbd(answers));
    List<NodeAnswer> old =
        answers.stream()
            .filter(answer ->
                newest.isPresent() ? !name(answer).equals(newest.get()) : isUndecided(answer, view))
            .toList();
    return old.size() == 1
        ? Optional.of(new StaleData(name(old.getFirst()), newest, disconnectedAt(answers, newest)))
        : Optional.empty();
  }

  /// The record's only holder whose disk has not gone back in time. The nodes read the record at
  /// different moments, so they must agree.
  private static Optional<String> newestByRecord(List<NodeReport> reports) {
    List<String> holders =
        reports.stream()
            .flatMap(report -> report.record().filter(RecordReport::isConclusive).stream())
            .flatMap(record -> record.holders().stream())
            .distinct()
            .filter(holder ->
                reports.stream()
                    .noneMatch(report ->
                        report.node().equals(holder) && report.hasStanding(Standing.OLDER)))
            .toList();
    return holders.size() == 1 ? Optional.of(holders.getFirst()) : Optional.empty();
  }

  /// The node with the latest data, if exactly one disk is reported as Outdated or Inconsistent by
  /// either node.
  private static Optional<String> newestByDrbd(List<NodeAnswer> answers) {
    List<String> others =
        answers.stream()
            .map(StaleDataDetector::name)
            .filter(node -> answers.stream().noneMatch(answer -> reportsStale(answer, node)))
            .toList();
    return others.size() == 1 ? Optional.of(others.getFirst()) : Optional.empty();
  }

  private static boolean reportsStale(NodeAnswer answer, String node) {
    return answer
        .report()
        .drbd()
        .map(device -> name(answer).equals(node) ? device.disk() : device.peerDisk())
        .filter(StaleDataDetector::isStale)
        .isPresent();
  }

  private static boolean isStale(DrbdDisk disk) {
    return disk == DrbdDisk.OUTDATED || disk == DrbdDisk.INCONSISTENT;
  }

  /// Whether the node started without its peer, so that the age of its data is unknown. Pacemaker
  /// might not even have started DRBD, because a two-node Corosync waits for both nodes.
  private static boolean isUndecided(NodeAnswer answer, Optional<PacemakerView> view) {
    if (answer.report().hasStanding(Standing.HOLDER)) {
      return false;
    }
    Optional<DrbdDevice> device = answer.report().drbd();
    return device.isPresent()
        ? device.get().disk() == DrbdDisk.CONSISTENT && !device.get().connection().established()
        : answer.report().pacemaker() == PacemakerService.RUNNING
            && view.filter(each -> each.dc().isPresent() && !each.quorum()).isPresent();
  }

  /// When the nodes were disconnected. Prefers the time from the node with the latest data, which
  /// observed the event directly.
  private static Optional<Instant> disconnectedAt(
      List<NodeAnswer> answers, Optional<String> newest) {
    return Stream.of(true, false)
        .flatMap(first ->
            answers.stream().filter(answer -> newest.equals(Optional.of(name(answer))) == first))
        .flatMap(answer -> answer.disconnectedAt().stream())
        .findFirst();
  }

  private static Stream<DrbdDevice> devices(List<NodeAnswer> answers) {
    return answers.stream().flatMap(answer -> answer.report().drbd().stream());
  }

  private static String name(NodeAnswer answer) {
    return answer.report().node();
  }
}
