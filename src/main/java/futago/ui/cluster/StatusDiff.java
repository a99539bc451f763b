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
import futago.cluster.model.PacemakerService;
import futago.cluster.model.PacemakerView;
import futago.cluster.model.Role;
import futago.cluster.model.Tone;
import futago.cluster.model.WitnessVote;
import futago.text.Message;
import futago.ui.diagram.Observation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Derives events from consecutive statuses. No answer is not a change: each part is compared with
/// its last real observation.
final class StatusDiff {
  private final Map<String, Boolean> isLost = new HashMap<>();
  private final Map<String, DrbdRole> roles = new HashMap<>();
  private final Map<String, List<String>> started = new HashMap<>();
  private final List<EventEntry> found = new ArrayList<>();
  private Optional<Replication.State> link = Optional.empty();
  private Optional<Boolean> splitBrain = Optional.empty();
  private Optional<Message> witness = Optional.empty();

  /// The last status with a view that can be trusted.
  private Optional<ClusterStatus> viewed = Optional.empty();

  private ClusterStatus now;
  private Instant when;

  /// Returns the events since the earlier statuses, in the order in which a cluster goes through
  /// them.
  ///
  /// @param detected the time at which the change was detected
  List<EventEntry> next(ClusterStatus status, Instant detected) {
    now = status;
    when = detected;
    found.clear();
    now.nodes().forEach(this::answers);
    drbd();
    if (now.currentView().filter(this::knowsEveryPrimary).isPresent()) {
      viewed.ifPresent(this::pacemaker);
      witness();
      viewed = Optional.of(now);
    }
    now.nodes().stream()
        .filter(report -> !report.resources().isEmpty())
        .forEach(report -> started.put(report.node(), started(report)));
    return List.copyOf(found);
  }

  /// While a cut-off active node elects itself, only the other side has a view.
  private boolean knowsEveryPrimary(PacemakerView view) {
    return now.partitioned()
        || now.nodes().stream()
            .filter(NodeReport::isPrimary)
            .filter(report -> report.pacemaker() == PacemakerService.RUNNING)
            .allMatch(report -> view.node(report.node()).filter(NodeState::online).isPresent());
  }

  private void pacemaker(ClusterStatus before) {
    PacemakerView then = before.currentView().orElseThrow();
    PacemakerView view = now.currentView().orElseThrow();
    clients(before);
    if (!now.partitioned() || then.seenFrom().equals(view.seenFrom()) || isFromActiveNode(view)) {
      nodes(then, view);
    }
    failures(then, view);
    if (before.partitioned() || now.partitioned()) {
      resourcesOfEachNode();
    } else {
      resources(then, view);
    }
  }

  private boolean isFromActiveNode(PacemakerView view) {
    return now.isolatedNode().filter(node -> !node.equals(view.seenFrom())).isPresent();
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

  /// A node that Pacemaker lists as online is only late.
  private void answers(NodeReport report) {
    boolean isMember =
        now.currentView()
            .flatMap(view -> view.node(report.node()))
            .filter(NodeState::online)
            .isPresent();
    if (!report.answered() && (report.isSlow() || isMember)) {
      return;
    }
    Boolean was = isLost.put(report.node(), !report.answered());
    if (was != null && was == report.answered()) {
      if (was) {
        add(Tone.GOOD, "ui.cluster.event.answers", report.node());
      } else {
        add(Tone.WARN, "ui.cluster.event.silent", report.node());
        roles.remove(report.node());
      }
    }
  }

  private void drbd() {
    if (now.splitBrain() && splitBrain.equals(Optional.of(false))) {
      add(Tone.BAD, "ui.cluster.event.split-brain");
    }
    if (now.splitBrain() || now.nodes().stream().allMatch(NodeReport::hasCompleteAnswer)) {
      splitBrain = Optional.of(now.splitBrain());
    }
    Replication.State state = Replication.of(now).state();
    if (state != Replication.State.UNKNOWN) {
      Replication.State simplified =
          state == Replication.State.CUT ? Replication.State.WAITING : state;
      link.filter(then -> then != simplified).ifPresent(then -> link(then, simplified));
      link = Optional.of(simplified);
    }
    now.nodes().stream().filter(NodeReport::hasCompleteAnswer).forEach(this::role);
  }

  private void link(Replication.State then, Replication.State state) {
    switch (state) {
      case CONNECTED ->
          add(
              Tone.GOOD,
              then == Replication.State.SYNCING
                  ? "ui.cluster.event.synced"
                  : "ui.cluster.event.connected");
      case SYNCING -> add(Tone.BUSY, "ui.cluster.event.syncing");
      case WAITING, CUT, UNKNOWN -> add(Tone.WARN, "ui.cluster.event.disconnected");
    }
  }

  private void role(NodeReport report) {
    DrbdRole role = report.drbd().map(DrbdDevice::role).orElse(DrbdRole.UNKNOWN);
    DrbdRole was = roles.put(report.node(), role);
    if (was != null && was != role && role == DrbdRole.PRIMARY) {
      add(Tone.GOOD, "ui.cluster.event.promoted", report.node());
    } else if (was == DrbdRole.PRIMARY && role == DrbdRole.SECONDARY) {
      add(Tone.PLAIN, "ui.cluster.event.demoted", report.node());
    }
  }

  private void witness() {
    List<String> givenTo = now.witness().map(WitnessVote::givenTo).orElse(List.of());
    List<String> missedBy = now.witness().map(WitnessVote::missedBy).orElse(List.of());
    Message lost = Message.of("ui.cluster.event.witness-lost");
    Message back = Message.of("ui.cluster.event.witness-back");
    if (givenTo.isEmpty() && !missedBy.isEmpty()) {
      witness(lost, witness.isPresent(), Tone.WARN);
    } else if (givenTo.size() == 1 && now.partitioned()) {
      witness(
          Message.of("ui.cluster.event.witness-chose", givenTo.getFirst()),
          witness.isPresent(),
          Tone.GOOD);
    } else if (!givenTo.isEmpty() && missedBy.isEmpty()) {
      witness(back, witness.equals(Optional.of(lost)), Tone.GOOD);
    }
  }

  private void witness(Message state, boolean isEvent, Tone tone) {
    if (isEvent && !witness.equals(Optional.of(state))) {
      found.add(new EventEntry(when, state, tone));
    }
    witness = Optional.of(state);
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
      // A node that knows its resources runs at least DRBD.
      if (report.resources().isEmpty() || !started.containsKey(report.node())) {
        continue;
      }
      List<String> was = started.get(report.node());
      List<String> is = started(report);
      Optional<String> here = Optional.of(report.node());
      was.stream()
          .filter(id -> !is.contains(id))
          .forEach(id -> resource(id, here, Optional.empty()));
      is.stream()
          .filter(id -> !was.contains(id))
          .forEach(id -> resource(id, Optional.empty(), here));
    }
  }

  private static List<String> started(NodeReport report) {
    return report.resources().stream()
        .filter(resource -> resource.role() == Role.STARTED)
        .map(Primitive::id)
        .toList();
  }

  /// Reports a client outage that Pacemaker has not detected.
  private void clients(ClusterStatus before) {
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
            Comparator.<String>comparingInt(view.service().members()::indexOf)
                .thenComparing(id -> id));
    view.primitives()
        .map(Primitive::id)
        .filter(id -> !id.equals(view.service().drbd()))
        .forEach(id -> locations.put(id, view.whereRuns(id)));
    return locations;
  }
}
