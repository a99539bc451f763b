package futago.cluster.model;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The cluster as Pacemaker on one node sees it.
///
/// @param seenFrom the node that was queried
/// @param version Pacemaker's version as the DC reports it; empty while there is no DC
/// @param dc the designated controller; empty during an election
/// @param quorum whether this partition has quorum; also false while there is no DC
/// @param maintenanceMode whether the cluster is in maintenance mode
/// @param nodes all configured nodes
/// @param resources all configured resources, including stopped ones
/// @param foreign the database service of a cluster that Futago did not build; otherwise empty
/// @param failedActions the failed operations, without duplicates
/// @param leftBehind the constraints left behind by moves
/// @param fence the constraint that keeps a node with stale data from being promoted, if there is
///   one
/// @param promotionScores the DRBD promotion score of each node; a node without a score cannot be
///   promoted. An empty map means that the scores are unknown
/// @param fencing the fencing history, latest first
/// @param fencingDelay how long the standby waits before it fences the active node; empty if
///   fencing is disabled
/// @param stopping whether `futago stop` forbids a node to run the database
/// @param text the human-readable output of `crm_mon -1 -r`
public record PacemakerView(
    String seenFrom,
    Optional<String> version,
    Optional<String> dc,
    boolean quorum,
    boolean maintenanceMode,
    List<NodeState> nodes,
    List<ClusterResource> resources,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Service> foreign,
    List<FailedAction> failedActions,
    List<MoveConstraint> leftBehind,
    Optional<DrbdFenceConstraint> fence,
    Map<String, Integer> promotionScores,
    List<FencingEvent> fencing,
    @JsonIgnore Optional<Duration> fencingDelay,
    @JsonIgnore boolean stopping,
    String text) {
  public PacemakerView {
    nodes = List.copyOf(nodes);
    resources = List.copyOf(resources);
    failedActions = List.copyOf(failedActions);
    leftBehind = List.copyOf(leftBehind);
    promotionScores = Collections.unmodifiableMap(new TreeMap<>(promotionScores));
    fencing = List.copyOf(fencing);
  }

  /// Returns a copy with the given temporary constraints.
  public PacemakerView with(List<MoveConstraint> leftBehind, Optional<DrbdFenceConstraint> fence) {
    return with(maintenanceMode, foreign, leftBehind, fence);
  }

  /// Returns a copy with the given maintenance mode.
  public PacemakerView inMaintenance(boolean now) {
    return with(now, foreign, leftBehind, fence);
  }

  /// Returns a copy with the given service; empty stands for a cluster that Futago built.
  public PacemakerView servedBy(Optional<Service> service) {
    return with(maintenanceMode, service, leftBehind, fence);
  }

  private PacemakerView with(
      boolean maintenance,
      Optional<Service> service,
      List<MoveConstraint> left,
      Optional<DrbdFenceConstraint> fencing) {
    return new PacemakerView(
        seenFrom,
        version,
        dc,
        quorum,
        maintenance,
        nodes,
        resources,
        service,
        failedActions,
        left,
        fencing,
        promotionScores,
        this.fencing,
        fencingDelay,
        stopping,
        text);
  }

  /// The resources that provide the database service.
  public Service service() {
    return foreign.orElse(Service.OURS);
  }

  public Optional<NodeState> node(String name) {
    return nodes.stream().filter(node -> node.name().equals(name)).findFirst();
  }

  /// Whether the node's promotion score alone keeps Pacemaker from promoting DRBD on it.
  public boolean cannotPromote(String node) {
    return !promotionScores.isEmpty() && promotionScores.getOrDefault(node, -1) < 0;
  }

  /// Whether Pacemaker would run the database on the node, provided that the node has the latest
  /// data.
  public boolean wouldMoveTo(String node) {
    return !maintenanceMode
        && node(node).filter(each -> each.condition() == NodeCondition.ONLINE).isPresent()
        && !cannotPromote(node)
        && fence.filter(each -> !each.newestOn().equals(node)).isEmpty()
        && leftBehind.stream().noneMatch(each -> each.bans(node));
  }

  /// Whether any resource is in transition, such as starting, stopping or migrating.
  public boolean isUnderWay() {
    return primitives().anyMatch(each -> each.role().isUnderWay());
  }

  /// The primitives with the given ID; for a clone, one per instance.
  public Stream<ClusterResource.Primitive> primitives(String id) {
    return primitives().filter(primitive -> primitive.id().equals(id));
  }

  /// All primitives, including those in groups and clones.
  public Stream<ClusterResource.Primitive> primitives() {
    return resources.stream().flatMap(ClusterResource::primitives);
  }

  /// The node on which a resource is started or promoted. Empty if the resource is stopped, in
  /// transition, or started on several nodes.
  public Optional<String> whereRuns(String id) {
    List<String> nodes =
        primitives(id)
            .filter(each -> each.role() == Role.STARTED || each.role() == Role.PROMOTED)
            .flatMap(primitive -> primitive.nodes().stream())
            .distinct()
            .toList();
    return nodes.size() == 1 ? Optional.of(nodes.getFirst()) : Optional.empty();
  }
}
