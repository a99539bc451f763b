package futago.ui.cluster;

import futago.cluster.health.ClientFindings;
import futago.cluster.health.FailureText;
import futago.cluster.health.Fencing;
import futago.cluster.health.Replication;
import futago.cluster.health.ServiceState;
import futago.cluster.model.ClusterResource.Primitive;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DrbdDevice;
import futago.cluster.model.DrbdRole;
import futago.cluster.model.FailedAction;
import futago.cluster.model.NodeCondition;
import futago.cluster.model.NodeReport;
import futago.cluster.model.NodeState;
import futago.cluster.model.PacemakerView;
import futago.cluster.model.Role;
import futago.cluster.model.Tone;
import futago.text.Message;
import futago.ui.diagram.Observation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Derives events by comparing two consecutive cluster statuses.
final class StatusDiff {
  private final ClusterStatus before;
  private final ClusterStatus now;
  private final Instant when;
  private final List<EventEntry> found = new ArrayList<>();

  private StatusDiff(ClusterStatus before, ClusterStatus now, Instant when) {
    this.before = before;
    this.now = now;
    this.when = when;
  }

  /// Returns the events between two statuses, in the order in which a cluster goes through them.
  ///
  /// @param when the time at which the change was detected
  static List<EventEntry> between(ClusterStatus before, ClusterStatus now, Instant when) {
    var changes = new StatusDiff(before, now, when);
    changes.answers();
    changes.drbd();
    changes.clients();
    Optional<PacemakerView> then = before.currentView();
    Optional<PacemakerView> view = now.currentView();
    if (then.isPresent() && view.isPresent()) {
      if (!now.partitioned() || then.get().seenFrom().equals(view.get().seenFrom())) {
        changes.nodes(then.get(), view.get());
      }
      changes.failures(then.get(), view.get());
      if (before.partitioned() || now.partitioned()) {
        changes.resourcesOfEachNode();
      } else {
        changes.resources(then.get(), view.get());
      }
    }
    return List.copyOf(changes.found);
  }

  /// Returns the event for fencing that the earlier observation did not show.
  static Optional<EventEntry> fencing(Observation before, Observation now, Instant when) {
    return Fencing.current(now.status(), now.past())
        .filter(fencing ->
            !Fencing.current(before.status(), before.past()).equals(Optional.of(fencing)))
        .map(fencing ->
            new EventEntry(
                when,
                fencing.spared(now.past()) ? fencing.describeAsHarmless() : fencing.describe(),
                Tone.WARN));
  }

  private void add(Tone tone, String key, Object... arguments) {
    found.add(new EventEntry(when, Message.of(key, arguments), tone));
  }

  private void answers() {
    for (int i = 0; i < now.nodes().size(); i++) {
      NodeReport report = now.nodes().get(i);
      NodeReport earlier = before.nodes().get(i);
      if (report.answered() != earlier.answered() || report.isSlow() != earlier.isSlow()) {
        if (report.answered()) {
          add(Tone.GOOD, "ui.cluster.event.answers", report.node());
        } else if (report.isSlow()) {
          add(Tone.WARN, "ui.cluster.event.slow", report.node());
        } else {
          add(Tone.WARN, "ui.cluster.event.silent", report.node());
        }
      }
    }
  }

  private void drbd() {
    if (now.splitBrain() && !before.splitBrain()) {
      add(Tone.BAD, "ui.cluster.event.split-brain");
    }
    Replication then = Replication.of(before);
    Replication link = Replication.of(now);
    if (then.state() != link.state()) {
      switch (link.state()) {
        case CONNECTED ->
            add(
                Tone.GOOD,
                then.state() == Replication.State.SYNCING
                    ? "ui.cluster.event.synced"
                    : "ui.cluster.event.connected");
        case SYNCING -> add(Tone.BUSY, "ui.cluster.event.syncing");
        case WAITING, CUT -> add(Tone.WARN, "ui.cluster.event.disconnected");
        case UNKNOWN -> {}
      }
    }
    for (int i = 0; i < now.nodes().size(); i++) {
      role(now.nodes().get(i).node(), before.nodes().get(i).drbd(), now.nodes().get(i).drbd());
    }
  }

  private void role(String node, Optional<DrbdDevice> then, Optional<DrbdDevice> device) {
    boolean was = then.map(DrbdDevice::role).equals(Optional.of(DrbdRole.PRIMARY));
    boolean is = device.map(DrbdDevice::role).equals(Optional.of(DrbdRole.PRIMARY));
    if (is && !was) {
      add(Tone.GOOD, "ui.cluster.event.promoted", node);
    } else if (was && device.isPresent() && !is) {
      add(Tone.PLAIN, "ui.cluster.event.demoted", node);
    }
  }

  private void nodes(PacemakerView then, PacemakerView view) {
    for (NodeState node : view.nodes()) {
      Optional<NodeCondition> was = then.node(node.name()).map(NodeState::condition);
      if (was.isPresent() && was.get() != node.condition()) {
        switch (node.condition()) {
          case ONLINE -> add(Tone.GOOD, "ui.cluster.event.online", node.name());
          case STANDBY -> add(Tone.WARN, "ui.cluster.event.standby", node.name());
          case MAINTENANCE -> add(Tone.WARN, "ui.cluster.event.maintenance", node.name());
          case OFFLINE -> add(Tone.WARN, "ui.cluster.event.offline", node.name());
          case UNCLEAN -> add(Tone.WARN, "ui.cluster.event.unclean", node.name());
          case PENDING -> add(Tone.BUSY, "ui.cluster.event.joining", node.name());
          case SHUTTING_DOWN -> add(Tone.WARN, "ui.cluster.event.leaving", node.name());
          case UNKNOWN -> {}
        }
      }
    }
  }

  private void failures(PacemakerView then, PacemakerView view) {
    var old = new HashSet<>(then.failedActions());
    for (FailedAction failed : view.failedActions()) {
      if (!old.contains(failed)) {
        add(Tone.WARN, "ui.cluster.event.failed", FailureText.describe(failed));
      }
    }
    if (!then.failedActions().isEmpty() && view.failedActions().isEmpty()) {
      add(Tone.GOOD, "ui.cluster.event.cleaned");
    }
  }

  private void resources(PacemakerView then, PacemakerView view) {
    var was = locations(then);
    locations(view)
        .forEach((id, location) -> {
          Optional<String> old = was.getOrDefault(id, Optional.empty());
          if (!old.equals(location)) {
            resource(id, old, location);
          }
        });
  }

  /// In a partition, each side's view is valid only for its own node.
  private void resourcesOfEachNode() {
    for (NodeReport report : now.nodes()) {
      List<String> was = started(before, report.node());
      List<String> is = started(now, report.node());
      Optional<String> here = Optional.of(report.node());
      was.stream()
          .filter(id -> !is.contains(id))
          .forEach(id -> resource(id, here, Optional.empty()));
      is.stream()
          .filter(id -> !was.contains(id))
          .forEach(id -> resource(id, Optional.empty(), here));
    }
  }

  private static List<String> started(ClusterStatus status, String node) {
    return status.report(node).orElseThrow().resources().stream()
        .filter(resource -> resource.role() == Role.STARTED)
        .map(Primitive::id)
        .toList();
  }

  /// Reports a client outage that Pacemaker has not detected.
  private void clients() {
    if (now.groupOn().isPresent()
        && now.groupOn().equals(before.groupOn())
        && ServiceState.of(before) != ServiceState.DOWN) {
      ClientFindings.ofAccess(now)
          .filter(_ -> ServiceState.of(now) == ServiceState.DOWN)
          .ifPresent(failure -> found.add(new EventEntry(when, failure.what(), Tone.BAD)));
    }
  }

  private void resource(String id, Optional<String> old, Optional<String> location) {
    boolean isAddress = id.equals(now.service().address());
    String name = isAddress ? now.virtualIp() : id;
    if (location.isEmpty()) {
      add(Tone.PLAIN, "ui.cluster.event.stopped", name, old.orElseThrow());
    } else if (isAddress) {
      add(Tone.GOOD, "ui.cluster.event.moved", name, location.get());
    } else {
      add(Tone.GOOD, "ui.cluster.event.started", name, location.get());
    }
  }

  /// Returns the node on which each resource is fully started, in start order. DRBD is reported
  /// separately.
  private static Map<String, Optional<String>> locations(PacemakerView view) {
    var locations =
        new TreeMap<String, Optional<String>>(
            java.util.Comparator.<String>comparingInt(view.service().members()::indexOf)
                .thenComparing(id -> id));
    view.primitives()
        .map(Primitive::id)
        .filter(id -> !id.equals(view.service().drbd()))
        .forEach(id -> locations.put(id, view.whereRuns(id)));
    return locations;
  }
}
