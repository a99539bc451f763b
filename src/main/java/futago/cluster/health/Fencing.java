package futago.cluster.health;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.FencingEvent;
import futago.cluster.model.GuardReport;
import futago.cluster.model.NodeCondition;
import futago.text.Message;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// A node has powered off or restarted its peer through the fence device.
///
/// @param by the survivor
/// @param target the fenced node
/// @param time when the fence device confirmed it
public record Fencing(String by, String target, Instant time) {

  /// The latest successful fencing that Pacemaker remembers.
  public static Optional<Fencing> latest(ClusterStatus status) {
    return status.pacemaker().stream()
        .flatMap(view -> view.fencing().stream())
        .filter(event -> status.report(event.node()).isPresent())
        .flatMap(event ->
            event
                .fencedAt()
                .map(time ->
                    new Fencing(TransientState.peerOf(event.node(), status), event.node(), time))
                .stream())
        .filter(fencing -> fencing.isConfirmed(status))
        .max(Comparator.comparing(Fencing::time));
  }

  /// Pacemaker records a wait for the watchdog as a success too, although nobody has seen a reset.
  private boolean isConfirmed(ClusterStatus status) {
    List<GuardReport> guards =
        status.nodes().stream().flatMap(node -> node.guard().stream()).toList();
    return guards.stream().noneMatch(GuardReport::watchdog)
        || guards.stream().anyMatch(guard -> guard.lastFencing().equals(Optional.of(time)));
  }

  /// The fencing that explains why a node is offline now, if any.
  public static Optional<Fencing> current(ClusterStatus status, PollMemory past) {
    return latest(status)
        .filter(fencing ->
            status
                .currentView()
                .flatMap(view -> view.node(fencing.target()))
                .filter(node -> node.condition() == NodeCondition.OFFLINE)
                .isPresent())
        .filter(fencing -> !past.pastFencing().equals(Optional.of(fencing)))
        .filter(fencing ->
            past.activeWhenRedundant().isPresent()
                || fencing.time().plus(FencingEvent.RECENT).isAfter(status.taken()));
  }

  /// Whether the survivor was already the active node, so that the database did not have to move.
  public boolean spared(PollMemory past) {
    return past.activeWhenRedundant().equals(Optional.of(by));
  }

  /// Such as "bob fenced alice."
  public Message describe() {
    return Message.of("alerts.fenced", by, target);
  }

  /// Such as "bob fenced alice. The database kept running."
  public Message describeAsHarmless() {
    return Message.of("alerts.fenced-standby", by, target);
  }
}
