package futago.cluster.model;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import futago.local.FutagoVersion;
import futago.platform.OsRelease;
import java.util.List;
import java.util.Optional;

/// What one node reports about itself.
///
/// @param node the node's name
/// @param answered whether the node was reachable
/// @param gone whether nothing responds at its address, so that the machine might be powered off
/// @param trouble why the node did not answer, or which part of its answer could not be parsed
/// @param pacemaker whether Pacemaker is running on the node
/// @param drbd the node's DRBD device; empty while it is down
/// @param links the Corosync links, if the cluster has two networks and Corosync is running
/// @param dataDisk the replicated file system, if this node has mounted it
/// @param guard what `futago-guard` reports, if the node has it
/// @param record what `futago-record` reports, if the node has it
/// @param health what `futago-health` reports, if the node has it
/// @param drbdSurvey suspended I/O and further DRBD devices
/// @param resources what runs on the node according to its own Pacemaker
/// @param crmMon what `crm_mon -1 -r` prints on the node, if its Pacemaker answers
/// @param system its operating system, if it could be detected
/// @param software its Pacemaker version, and the locales that it needs
/// @param futagoVersion the Futago that has configured it, if that is known
public record NodeReport(
    String node,
    boolean answered,
    boolean gone,
    Optional<Finding> trouble,
    PacemakerService pacemaker,
    Optional<DrbdDevice> drbd,
    List<NetworkLink> links,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<DataDisk> dataDisk,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<GuardReport> guard,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<RecordReport> record,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<HealthReport> health,
    DrbdSurvey drbdSurvey,
    @JsonIgnore List<ClusterResource.Primitive> resources,
    @JsonIgnore Optional<String> crmMon,
    @JsonIgnore Optional<OsRelease> system,
    @JsonIgnore NodeSoftware software,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<FutagoVersion> futagoVersion) {
  public NodeReport {
    links = List.copyOf(links);
    resources = List.copyOf(resources);
  }

  /// Whether the node's answer was read completely, so that anything missing from the report is
  /// really absent.
  public boolean hasCompleteAnswer() {
    return answered && trouble.isEmpty();
  }

  /// Whether DRBD is Primary on the node, which the node needs to run the database.
  @JsonIgnore
  public boolean isPrimary() {
    return drbd.filter(device -> device.role() == DrbdRole.PRIMARY).isPresent();
  }

  /// Whether the node reports a disk that has gone back in time, and that it must not overwrite.
  public boolean hasRollbackConflict() {
    return health.stream()
        .flatMap(report -> report.warnings().stream())
        .anyMatch(warning -> warning.type() == WarningType.ROLLBACK_CONFLICT);
  }

  /// Whether the node reports this standing in the witness's record.
  public boolean hasStanding(RecordReport.Standing standing) {
    return record.filter(report -> report.standing() == standing).isPresent();
  }

  /// Whether the node reports this part in the agreement to continue without the witness.
  public boolean hasAgreement(RecordReport.Agreement agreement) {
    return record.filter(report -> report.agreement() == agreement).isPresent();
  }

  /// Whether the witness's record or the peer's promise keeps the peer from taking over.
  public boolean mayWriteAlone() {
    return hasAgreement(RecordReport.Agreement.LEAVE)
        || (hasStanding(RecordReport.Standing.HOLDER)
            && record.orElseThrow().holders().equals(List.of(node)));
  }

  /// Whether the witness's record, if there is one, would let the node take over.
  public boolean mayClaimRecord() {
    return record.map(report -> report.allowsTakeoverBy(node)).orElse(true);
  }

  /// Whether the node has begun to answer, but has not finished in time.
  @JsonIgnore
  public boolean isSlow() {
    return trouble.equals(slow(node).trouble());
  }

  /// The report for a node that is still sending its answer.
  public static NodeReport slow(String node) {
    return unread(node, false, false, Finding.of("cluster.slow", node));
  }

  /// The report for a node that could not be queried.
  public static NodeReport unreachable(String node, boolean gone, Finding trouble) {
    return unread(node, false, gone, trouble);
  }

  /// The report for a node whose answer is incomplete.
  public static NodeReport unreadable(String node, Finding trouble) {
    return unread(node, true, false, trouble);
  }

  private static NodeReport unread(String node, boolean answered, boolean gone, Finding trouble) {
    return new NodeReport(
        node,
        answered,
        gone,
        Optional.of(trouble),
        PacemakerService.UNKNOWN,
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        DrbdSurvey.NONE,
        List.of(),
        Optional.empty(),
        Optional.empty(),
        NodeSoftware.UNKNOWN,
        Optional.empty());
  }
}
