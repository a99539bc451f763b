package futago.cluster.health;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DrbdDisk;
import futago.cluster.model.Finding;
import futago.cluster.model.NextStep;
import futago.cluster.model.NodeReport;
import futago.cluster.model.NodeState;
import futago.cluster.model.PacemakerView;
import futago.cluster.model.RecordReport;
import futago.cluster.model.RecordReport.Agreement;
import futago.cluster.model.RecordReport.Standing;
import futago.cluster.model.StaleData;
import futago.cluster.model.Topic;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// An outage in which one node is unavailable and the surviving node does not start the database
/// automatically. If both disks are older than the witness's record, the node with the better copy
/// counts as the survivor, even if its peer is online.
///
/// @param node the surviving node
/// @param unavailablePeer the unavailable node
/// @param data the state of the survivor's data
public record SurvivorNotServing(String node, String unavailablePeer, Data data) {
  private static final String UNCONFIRMED = "cluster.finding.left-unconfirmed";

  /// The record names the last active node first.
  private static final Comparator<NodeReport> BEST_COPY_FIRST =
      Comparator.comparing((NodeReport report) -> !report.isPrimary())
          .thenComparing(report ->
              report
                  .record()
                  .filter(record -> record.holders().indexOf(report.node()) == 0)
                  .isEmpty());

  /// The state of the survivor's data, as far as it is known.
  public enum Data {
    /// The peer has newer data, or the record on the witness asks for newer data.
    OLD("cluster.finding.left-old"),
    /// The peer might have newer data.
    UNKNOWN("cluster.finding.left-unknown"),
    /// The data is unusable, for example after an interrupted resynchronization.
    BROKEN("cluster.finding.left-broken"),
    /// The survivor has the latest data.
    NEWEST("cluster.finding.left-newest");

    private final String finding;

    Data(String finding) {
      this.finding = finding;
    }
  }

  /// Detects this situation; empty if it does not apply.
  public static Optional<SurvivorNotServing> of(ClusterStatus status) {
    List<NodeReport> candidates = candidates(status);
    Optional<SurvivorNotServing> outranked =
        candidates.stream()
            .filter(_ -> RecordReport.outranksBothDisks(status.nodes()))
            .filter(report -> !hasNoCopy(status, report.node()))
            .min(BEST_COPY_FIRST)
            .map(report -> of(report.node(), Data.OLD, status));
    if (outranked.isPresent() || candidates.size() != 1) {
      return outranked;
    }
    NodeReport survivor = candidates.getFirst();
    return data(survivor, status).map(data -> of(survivor.node(), data, status));
  }

  private static SurvivorNotServing of(String node, Data data, ClusterStatus status) {
    return new SurvivorNotServing(node, TransientState.peerOf(node, status), data);
  }

  /// The nodes that could end the outage; empty if there is none.
  private static List<NodeReport> candidates(ClusterStatus status) {
    Optional<PacemakerView> view = status.currentView();
    if (view.isEmpty() || status.groupOn().isPresent() || !status.service().hasDatabase()) {
      return List.of();
    }
    List<NodeReport> online =
        status.nodes().stream()
            .filter(report -> view.get().node(report.node()).filter(NodeState::online).isPresent())
            .toList();
    // A node without usable data counts as unavailable.
    return online.size() == 1
        ? online
        : online.stream().filter(report -> !hasNoCopy(status, report.node())).toList();
  }

  /// Empty if the survivor is about to start the database.
  private static Optional<Data> data(NodeReport survivor, ClusterStatus status) {
    boolean quorum = status.currentView().orElseThrow().quorum();
    // A node whose peer is a member can be promoted through DRBD's connection.
    boolean isHeldBack =
        !TransientState.isMember(TransientState.peerOf(survivor.node(), status), status)
            && survivor.record().isPresent()
            && (!quorum || lacksRecord(survivor) || survivor.hasAgreement(Agreement.PROMISED));
    Optional<StaleData> old = status.oldData();
    if (old.isEmpty() && !isHeldBack) {
      return Optional.empty();
    }
    if (hasNoCopy(status, survivor.node())) {
      return Optional.of(Data.BROKEN);
    }
    if (old.isEmpty()) {
      boolean isNewest = survivor.hasStanding(Standing.HOLDER) && survivor.mayClaimRecord();
      return Optional.of(isNewest ? Data.NEWEST : Data.UNKNOWN);
    }
    if (old.get().node().equals(survivor.node())) {
      return Optional.of(old.get().newestOn().isPresent() ? Data.OLD : Data.UNKNOWN);
    }
    // DRBD's mark on the peer's disk survives a rollback, so only the record can vouch for it.
    if (isHeldBack && lacksRecord(survivor)) {
      return Optional.of(Data.UNKNOWN);
    }
    return quorum ? Optional.empty() : Optional.of(Data.NEWEST);
  }

  private static boolean lacksRecord(NodeReport report) {
    return report.record().filter(RecordReport::unreachable).isPresent()
        || report.hasStanding(Standing.BLANK);
  }

  /// Present while a node that has booted without its peer is about to claim the record.
  static Optional<Finding> startingAlone(ClusterStatus status) {
    List<NodeReport> candidates = candidates(status);
    return candidates.stream()
        .filter(_ -> candidates.size() == 1 && of(status).isEmpty())
        .filter(report -> report.hasStanding(Standing.HOLDER))
        .filter(report ->
            report.drbd().filter(device -> device.disk() == DrbdDisk.CONSISTENT).isPresent())
        .findFirst()
        .map(report ->
            Finding.of(
                Finding.Kind.TRANSITIONAL,
                "cluster.finding.lone-start",
                report.node(),
                TransientState.peerOf(report.node(), status)));
  }

  /// Whether the witness's return would decide about the start, which [#finding] then says.
  boolean awaitsWitness(ClusterStatus status) {
    return key(status).equals(UNCONFIRMED);
  }

  /// Why the database is down, and what to do.
  Finding finding(ClusterStatus status) {
    return Finding.of(
            key(status),
            node,
            unavailablePeer,
            StaleDataFindings.since(status),
            status.drbdResource())
        .about(Topic.SURVIVOR)
        .withStep(
            TransientState.isMember(unavailablePeer, status) ? NextStep.NONE : NextStep.POWER_ON);
  }

  private String key(ClusterStatus status) {
    NodeReport report = status.report(node).orElseThrow();
    if (data == Data.BROKEN) {
      return data.finding;
    }
    if (RecordReport.outranksBothDisks(status.nodes())) {
      return "cluster.finding.left-outranked";
    }
    if (data == Data.OLD && hasNoCopy(status, unavailablePeer)) {
      return "cluster.finding.left-diskless";
    }
    if (report.hasStanding(Standing.OLDER)) {
      return "cluster.finding.left-older";
    }
    if (report.hasAgreement(Agreement.PROMISED) && !report.hasStanding(Standing.BEHIND)) {
      return "cluster.finding.left-promised";
    }
    if (data == Data.UNKNOWN && lacksRecord(report)) {
      return report.hasStanding(Standing.BLANK) ? "cluster.finding.left-blank" : UNCONFIRMED;
    }
    return data.finding;
  }

  /// Whether DRBD on the node reports that its disk has no usable data.
  public static boolean hasNoCopy(ClusterStatus status, String node) {
    return status
        .report(node)
        .flatMap(NodeReport::drbd)
        .filter(device ->
            switch (device.disk()) {
              case DISKLESS, FAILED, INCONSISTENT -> true;
              case ATTACHING, DETACHING, NEGOTIATING, OUTDATED, UNKNOWN, CONSISTENT, UP_TO_DATE ->
                  false;
            })
        .isPresent();
  }
}
