package futago.cluster.model;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Optional;
import java.util.regex.Pattern;

/// An attempt by Pacemaker to fence a node.
///
/// @param node the target node
/// @param action such as `reboot`
/// @param status `success`, `failed` or `pending`
/// @param reason why it failed; might be empty
/// @param when the completion time, as the node printed it; might be empty
public record FencingEvent(String node, String action, String status, String reason, String when) {
  /// Pacemaker prints `2026-11-23 09:20:11Z` or `2026-11-23 18:20:11.123456 +09:00`.
  private static final Pattern TIME =
      Pattern.compile(
          "(\\d{4}-\\d\\d-\\d\\d) (\\d\\d:\\d\\d:\\d\\d)(?:\\.\\d+)? ?(Z|[+-]\\d\\d:\\d\\d)");

  /// Older fencing does not by itself explain the state of a node.
  public static final Duration RECENT = Duration.ofMinutes(10);

  /// When the node was powered off or restarted; empty if this attempt did neither.
  public Optional<Instant> fencedAt() {
    return Optional.of(TIME.matcher(when))
        .filter(parts -> status.equals("success") && !action.equals("on") && parts.matches())
        .map(parts ->
            OffsetDateTime.parse(parts.group(1) + "T" + parts.group(2) + parts.group(3))
                .toInstant());
  }
}
