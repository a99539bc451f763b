package futago.cluster.model;

import com.fasterxml.jackson.annotation.JsonIgnore;
import futago.spec.PlatformName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A snapshot of the cluster's state, assembled from the answers of both nodes. It is plain data
/// and is serialized as JSON.
///
/// @param cluster the cluster's name
/// @param virtualIp the address that clients connect to, as configured in Pacemaker; the spec's
///   address if the configuration cannot be read
/// @param virtualIpInSpec the virtual IP in the spec
/// @param drbdResource the name of the DRBD resource
/// @param taken when the nodes were queried
/// @param platform the nodes' platform, as detected or else from the spec; empty if unknown
/// @param pacemaker Pacemaker's view from the best-informed node; empty if Pacemaker answered on
///   neither node
/// @param nodes each node's report about itself, in the spec's order
/// @param groupOn the node that runs the file system, the virtual IP and PostgreSQL; empty if no
///   node runs all three. In a cluster that Futago did not build, the node that runs PostgreSQL
/// @param virtualIpOn the node that has the virtual IP; empty if no node has it
/// @param partitioned whether each node reports itself as a member and its peer as not a member
/// @param splitBrain whether the DRBD data of the two nodes is known to have diverged, or might
///   have after a rollback
/// @param oldData the node whose data is stale, or might be
/// @param unfenced the nodes on which DRBD runs without resource fencing, as older releases
///   configured it, so that stale data could be promoted
/// @param witness the vote of the witness (quorum device), if the spec has one
/// @param backups the state of backups, if the spec enables them
/// @param alerts the state of alerting, if the spec enables it
/// @param evidence the results of Futago's own tests
public record ClusterStatus(
    String cluster,
    String virtualIp,
    String virtualIpInSpec,
    String drbdResource,
    Instant taken,
    Optional<PlatformName> platform,
    Optional<PacemakerView> pacemaker,
    List<NodeReport> nodes,
    Optional<String> groupOn,
    Optional<String> virtualIpOn,
    boolean partitioned,
    boolean splitBrain,
    Optional<StaleData> oldData,
    List<String> unfenced,
    Optional<WitnessVote> witness,
    Optional<Backups> backups,
    Optional<Alerts> alerts,
    Evidence evidence) {
  public ClusterStatus {
    nodes = List.copyOf(nodes);
    unfenced = List.copyOf(unfenced);
  }

  /// Returns a copy with the results of Futago's own tests.
  public ClusterStatus with(Evidence tested) {
    return new ClusterStatus(
        cluster,
        virtualIp,
        virtualIpInSpec,
        drbdResource,
        taken,
        platform,
        pacemaker,
        nodes,
        groupOn,
        virtualIpOn,
        partitioned,
        splitBrain,
        oldData,
        unfenced,
        witness,
        backups,
        alerts,
        tested);
  }

  /// The service that clients get. Suspended DRBD I/O counts as stalled, even though a query can
  /// still be answered from the cache.
  public ClientAccess clientAccess() {
    ClientAccess access = serverState().settle(ClientAccess.of(evidence.clients()));
    if (access == ClientAccess.PARTIAL && isolatedNode().isPresent()) {
      // That node cannot reach the active one at all, so its check says nothing about clients.
      access = ClientAccess.of(evidence.clients().stream().filter(ClientCheck::active).toList());
    }
    return suspendedOn().isPresent() && access != ClientAccess.DOWN && !splitBrain
        ? ClientAccess.STALLED
        : access;
  }

  /// The node that is up but outside the cluster, and that fencing or the witness keeps from
  /// running the database while its peer does.
  public Optional<String> isolatedNode() {
    boolean fences = currentView().flatMap(PacemakerView::fencingDelay).isPresent();
    boolean hasSoleVote =
        groupOn.isPresent()
            && witness.filter(vote -> vote.givenTo().equals(List.of(groupOn.get()))).isPresent();
    boolean mayWriteAlone =
        groupOn.flatMap(this::report).filter(NodeReport::mayWriteAlone).isPresent();
    if (groupOn.isEmpty()
        || splitBrain
        || !service().builtByFutago()
        || !(fences || hasSoleVote || mayWriteAlone)) {
      return Optional.empty();
    }
    return nodes.stream()
        .filter(report -> report.hasCompleteAnswer() && !report.isPrimary())
        .filter(report ->
            report.pacemaker() == PacemakerService.RUNNING || wasJustFenced(report.node()))
        .map(NodeReport::node)
        .filter(node ->
            currentView()
                .flatMap(view -> view.node(node))
                .filter(state -> state.condition() == NodeCondition.OFFLINE)
                .isPresent())
        .findFirst();
  }

  private boolean wasJustFenced(String node) {
    return currentView().stream()
        .flatMap(view -> view.fencing().stream())
        .filter(event -> event.node().equals(node))
        .flatMap(event -> event.fencedAt().stream())
        .anyMatch(time -> time.plus(FencingEvent.RECENT).isAfter(taken));
  }

  /// What the resource agent has observed on the active node.
  public ServerState serverState() {
    return nodes.stream()
        .flatMap(report -> report.health().stream())
        .map(HealthReport::server)
        .filter(state -> state != ServerState.UNKNOWN)
        .findFirst()
        .orElse(ServerState.UNKNOWN);
  }

  /// The Primary on which DRBD has suspended I/O.
  public Optional<String> suspendedOn() {
    return nodes.stream()
        .filter(report -> report.isPrimary() && report.drbdSurvey().suspended())
        .map(NodeReport::node)
        .findFirst();
  }

  /// Pacemaker's view, if it is current. Empty without a DC, because a node then reports stale or
  /// no state for nodes and resources.
  public Optional<PacemakerView> currentView() {
    return pacemaker.filter(view -> view.dc().isPresent());
  }

  /// The resources that provide the database service.
  public Service service() {
    return pacemaker.map(PacemakerView::service).orElse(Service.OURS);
  }

  /// Whether the data is on DRBD, as in every cluster that Futago builds.
  public boolean hasDrbd() {
    return service().builtByFutago()
        || nodes.stream().anyMatch(report -> report.drbd().isPresent())
        || pacemaker.stream()
            .flatMap(PacemakerView::primitives)
            .anyMatch(each -> each.agent().endsWith(":drbd"));
  }

  /// Whether Futago built the cluster with Corosync, so that it can have Futago's node programs.
  @JsonIgnore
  public boolean isManagedWithCorosync() {
    return service().builtByFutago() && platform.filter(PlatformName::hasCorosync).isPresent();
  }

  /// The replicated file system; empty if no node reports it as mounted.
  public Optional<DataDisk> dataDisk() {
    return nodes.stream()
        .filter(_ -> isManagedWithCorosync())
        .flatMap(report -> report.dataDisk().stream())
        .findFirst();
  }

  /// Whether a disk has gone back in time, and a person must choose the copy to keep. This counts
  /// as a split brain, whatever DRBD makes of it.
  public boolean hasRollbackConflict() {
    return splitBrain && nodes.stream().anyMatch(NodeReport::hasRollbackConflict);
  }

  /// Whether the backups become unreachable together with the witness.
  public boolean hasBackupsOnWitness() {
    return witness.stream()
        .anyMatch(vote -> backups.filter(all -> all.areOn(vote.address())).isPresent());
  }

  /// Whether a witness or fencing prevents a split brain.
  public boolean hasProtection() {
    return witness.isPresent() || currentView().flatMap(PacemakerView::fencingDelay).isPresent();
  }

  /// Whether Pacemaker is running and has been given its resources.
  public boolean hasResources() {
    return pacemaker.filter(view -> view.primitives().findAny().isPresent()).isPresent();
  }

  /// Whether at least one node was reachable.
  public boolean anyNodeAnswered() {
    return nodes.stream().anyMatch(NodeReport::answered);
  }

  /// Whether the cluster is fully redundant: both nodes are online and promotable, both disks are
  /// UpToDate, and the whole group is running. The promotion score is checked too, because a node
  /// that has just rejoined gets it slightly after its disk becomes UpToDate. The same holds for
  /// the standby's place in the witness's record.
  public boolean hasFullRedundancy() {
    return groupOn.isPresent()
        && currentView()
            .filter(view -> view.fence().isEmpty())
            .filter(view ->
                view.nodes().stream()
                    .allMatch(node ->
                        node.condition() == NodeCondition.ONLINE
                            && !view.cannotPromote(node.name())))
            .isPresent()
        && nodes.stream()
            .allMatch(report -> report.drbd().filter(DrbdDevice::isSameOnBoth).isPresent())
        && nodes.stream()
            .allMatch(report -> report.node().equals(groupOn.get()) || report.mayClaimRecord());
  }

  /// Whether DRBD on the node reports UpToDate although the peer has newer data.
  public boolean isUnawareOfItsAge(String node) {
    return oldData.filter(old -> old.node().equals(node) && old.newestOn().isPresent()).isPresent()
        && report(node)
            .flatMap(NodeReport::drbd)
            .filter(device -> device.disk() == DrbdDisk.UP_TO_DATE)
            .isPresent();
  }

  /// The report of the given node.
  public Optional<NodeReport> report(String node) {
    return nodes.stream().filter(report -> report.node().equals(node)).findFirst();
  }
}
