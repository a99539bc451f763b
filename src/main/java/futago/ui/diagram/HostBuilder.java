package futago.ui.diagram;

import futago.cluster.health.Fencing;
import futago.cluster.health.NodeHealth;
import futago.cluster.health.Replication;
import futago.cluster.health.ServiceState;
import futago.cluster.health.StorageFindings;
import futago.cluster.model.ClusterResource.Primitive;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DrbdDisk;
import futago.cluster.model.DrbdRole;
import futago.cluster.model.NodeCondition;
import futago.cluster.model.NodeReport;
import futago.cluster.model.PacemakerView;
import futago.cluster.model.Service;
import futago.practice.workshop.NetworkCut;
import futago.spec.NodeSpec;
import futago.text.Message;
import java.util.List;
import java.util.stream.Stream;

/// Decides how one node is drawn.
record HostBuilder(NodeSpec node, Observation seen, Faults faults) {

  /// @param isOutage whether clients cannot write
  Host build(boolean isOutage, List<Host.Row> rows) {
    Service service = status().service();
    Host.Resource database = resource(service.database());
    boolean runs = database == Host.Resource.RUNNING;
    boolean notServing =
        runs && isOutage && ServiceState.of(status()) == ServiceState.DOWN && health().answers();
    return new Host(
        name(),
        Message.of(
            "diagram.host.details",
            node.address(),
            node.interfaceName(),
            health().label(),
            health().data()),
        state(database),
        resource(service.address()),
        notServing ? Host.Resource.FAILED : database,
        runs && !isOutage,
        disk(),
        rows);
  }

  /// The IDs of the resources on the node that the diagram has no box for.
  List<String> otherResources() {
    return resources()
        .filter(each -> !each.agent().startsWith("stonith"))
        .map(Primitive::id)
        .filter(id -> !status().service().members().contains(id))
        .toList();
  }

  private Host.State state(Host.Resource database) {
    NodeHealth health = health();
    if (isFenced()) {
      return Host.State.FENCED;
    }
    if (isOff()) {
      return Host.State.OFF;
    }
    // After a network cut, each node tries to fence the other. The loser's last report still says
    // so.
    if (health.condition() == NodeCondition.UNCLEAN
        && node.fencing().isPresent()
        && faults.off().isEmpty()) {
      return Host.State.BEING_FENCED;
    }
    if (!health.answers()) {
      return health.slow() ? Host.State.SLOW : Host.State.SILENT;
    }
    if (database == Host.Resource.RUNNING && health.condition() != NodeCondition.MAINTENANCE) {
      return Host.State.ACTIVE;
    }
    return switch (health.condition()) {
      case ONLINE -> roleOfMember(database);
      case STANDBY -> Host.State.STANDBY_MODE;
      case MAINTENANCE -> Host.State.MAINTENANCE;
      case PENDING -> Host.State.JOINING;
      case SHUTTING_DOWN -> Host.State.LEAVING;
      case OFFLINE, UNCLEAN ->
          status().partitioned() || faults.cut() == NetworkCut.ALL
              ? Host.State.CUT_OFF
              : Host.State.OFFLINE;
      case UNKNOWN -> Host.State.UNKNOWN;
    };
  }

  private Host.State roleOfMember(Host.Resource database) {
    if (database == Host.Resource.FAILED || (isPrimary() && StorageFindings.isFull(status()))) {
      return Host.State.ACTIVE;
    }
    if (!isPrimary()) {
      return Host.State.STANDBY;
    }
    boolean isAlone = seen.health().nodes().stream().anyMatch(each -> !each.answers());
    return isAlone ? Host.State.TAKING_OVER : Host.State.CHANGING;
  }

  private Host.Resource resource(String id) {
    return resources()
        .filter(each -> each.id().equals(id))
        .findFirst()
        .map(each -> {
          if (each.failed() || each.blocked()) {
            return Host.Resource.FAILED;
          }
          return each.role().runs() ? Host.Resource.RUNNING : Host.Resource.CHANGING;
        })
        .orElse(Host.Resource.ABSENT);
  }

  /// In a partition, only the node's own Pacemaker knows what runs there. A peer's view is also
  /// stale for a moment after a power loss or a quick reboot.
  private Stream<Primitive> resources() {
    NodeReport report = status().report(name()).orElseThrow();
    boolean hasRestarted =
        status().service().builtByFutago()
            && report.hasCompleteAnswer()
            && report.drbd().isEmpty()
            && report.resources().isEmpty();
    if (isOff() || hasRestarted) {
      return Stream.empty();
    }
    Stream<Primitive> all =
        status().partitioned()
            ? report.resources().stream()
            : status().currentView().stream()
                .flatMap(PacemakerView::primitives)
                .filter(each -> each.nodes().contains(name()));
    return all.filter(each -> !each.id().equals(status().service().drbd()));
  }

  private Host.Disk disk() {
    if (isOff()) {
      return Host.Disk.UNKNOWN;
    }
    if (status().splitBrain() || ServiceState.of(status()) == ServiceState.SPLIT) {
      return Host.Disk.DIVERGED;
    }
    return switch (health().copy()) {
      case PRIMARY -> StorageFindings.isFull(status()) ? Host.Disk.FULL : Host.Disk.IN_USE;
      case READY, NOT_READY -> diskOfStandby();
      case ALONE -> Host.Disk.NOT_MIRRORED;
      case OLD -> Host.Disk.OUTDATED;
      case LOST -> Host.Disk.FAILED;
      case DOWN -> Host.Disk.UNUSED;
      case UNKNOWN -> Host.Disk.UNKNOWN;
    };
  }

  private Host.Disk diskOfStandby() {
    if (faults.stopReplication()) {
      return Host.Disk.NOT_MIRRORED;
    }
    if (health().drbd().filter(device -> device.disk() == DrbdDisk.UP_TO_DATE).isPresent()) {
      return Host.Disk.MIRRORED;
    }
    return seen.health().replication().state() == Replication.State.SYNCING
        ? Host.Disk.CATCHING_UP
        : Host.Disk.OUTDATED;
  }

  private boolean isFenced() {
    return Fencing.current(status(), seen.past())
        .filter(fencing -> fencing.target().equals(name()))
        .isPresent();
  }

  private boolean isPrimary() {
    return health().role() == DrbdRole.PRIMARY;
  }

  private boolean isOff() {
    return faults.off().contains(name());
  }

  private String name() {
    return node.name();
  }

  private ClusterStatus status() {
    return seen.status();
  }

  private NodeHealth health() {
    return seen.health().node(name());
  }
}
