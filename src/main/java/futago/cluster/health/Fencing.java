package futago.cluster.health;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.FencingEvent;
import futago.cluster.model.NodeCondition;
import futago.text.Message;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A node has powered off or restarted its peer through the fence device.
///
/// @param by the survivor
/// @param target the fenced node
/// @param time when the fence device confirmed it
public record Fencing(String by, String target, Instant time) {
  /// Without earlier polls, older fencing does not explain why a node is offline now.
  private static final Duration RECENT = Duration.ofMinutes(10);

  /// Pacemaker prints `2026-11-23 09:20:11Z` or `2026-11-23 18:20:11.123456 +09:00`.
  private static final Pattern COMPLETED =
      Pattern.compile(
          "(\\d{4}-\\d\\d-\\d\\d) (\\d\\d:\\d\\d:\\d\\d)(?:\\.\\d+)? ?(Z|[+-]\\d\\d:\\d\\d)");

  /// The latest successful fencing that Pacemaker remembers.
  public static Optional<Fencing> latest(ClusterStatus status) {
    return status.pacemaker().stream()
        .flatMap(view -> view.fencing().stream())
        .filter(event -> event.status().equals("success") && !event.action().equals("on"))
        .filter(event -> status.report(event.node()).isPresent())
        .flatMap(
            event ->
                completed(event)
                    .map(
                        time ->
                            new Fencing(
                                TransientState.peerOf(event.node(), status), event.node(), time))
                    .stream())
        .max(Comparator.comparing(Fencing::time));
  }

  /// The fencing that explains why a node is offline now, if any.
  public static Optional<Fencing> current(ClusterStatus status, PollMemory past) {
    return latest(status)
        .filter(
            fencing ->
                status
                    .currentView()
                    .flatMap(view -> view.node(fencing.target()))
                    .filter(node -> node.condition() == NodeCondition.OFFLINE)
                    .isPresent())
        .filter(
            fencing ->
                past.redundant()
                    .map(then -> !then.fencing().equals(Optional.of(fencing)))
                    .orElseGet(() -> fencing.time().plus(RECENT).isAfter(status.taken())));
  }

  private static Optional<Instant> completed(FencingEvent event) {
    return Optional.of(COMPLETED.matcher(event.when()))
        .filter(Matcher::matches)
        .map(
            parts ->
                OffsetDateTime.parse(parts.group(1) + "T" + parts.group(2) + parts.group(3))
                    .toInstant());
  }

  /// Whether the survivor was already the active node, so that the database did not have to move.
  public boolean spared(PollMemory past) {
    return past.redundant().filter(then -> then.active().equals(by)).isPresent();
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
