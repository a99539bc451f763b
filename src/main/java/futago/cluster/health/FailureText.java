package futago.cluster.health;

import futago.cluster.model.FailedAction;
import futago.cluster.model.Finding;
import futago.platform.ResourceNames;
import futago.text.Message;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Puts a failure that Pacemaker has recorded into plain words. `alert/news.sh` does the same.
public final class FailureText {
  /// The agents' error if the user's UID on this node differs from the owner of the data. DRBD
  /// replicates UIDs, not user names.
  private static final Pattern UID_MISMATCH =
      Pattern.compile("^Directory \\S+ is not writable by \\S+$");

  /// The tags with which the reasons of `ocf:futago:pgsql` begin.
  private static final Map<String, String> CAUSES =
      Map.of(
          "[hung]", "cluster.failure.hung",
          "[crashed]", "cluster.failure.crashed",
          "[stopped]", "cluster.failure.stopped",
          "[shared-memory]", "cluster.failure.shared-memory");

  /// Exit statuses that add nothing to "failed".
  private static final Set<String> UNINFORMATIVE = Set.of("error", "unknown error", "not running");

  private FailureText() {}

  /// Returns one sentence that says what has failed, and where.
  public static Message describe(FailedAction failed) {
    return cause(failed)
        .map(key -> Message.of(key, failed.node()))
        .orElseGet(() -> Message.of(keyOf(failed.operation()), subject(failed), failed.node()));
  }

  static Finding finding(FailedAction failed) {
    String reason = reason(failed);
    if (reason.isEmpty()) {
      return Finding.of(
          "cluster.finding.failed-action", failed.resource(), describe(failed), failed.node());
    }
    return Finding.of(
        UID_MISMATCH.matcher(reason).find()
            ? "cluster.finding.failed-action-owner"
            : "cluster.finding.failed-action-reason",
        failed.resource(),
        describe(failed),
        failed.node(),
        reason);
  }

  private static Optional<String> cause(FailedAction failed) {
    return Optional.ofNullable(CAUSES.get(failed.reason().split(" ", 2)[0]));
  }

  private static String reason(FailedAction failed) {
    if (!failed.reason().isBlank()) {
      return cause(failed).isPresent() ? "" : failed.reason();
    }
    return UNINFORMATIVE.contains(failed.exitStatus()) ? "" : failed.exitStatus();
  }

  private static String keyOf(String operation) {
    return switch (operation) {
      case "start", "promote" -> "cluster.failure.start";
      case "stop", "demote" -> "cluster.failure.stop";
      default -> "cluster.failure.monitor";
    };
  }

  private static Message subject(FailedAction failed) {
    return switch (failed.resource()) {
      case ResourceNames.POSTGRESQL -> Message.of("cluster.subject.database");
      case ResourceNames.ADDRESS -> Message.of("cluster.subject.address");
      case ResourceNames.FILE_SYSTEM -> Message.of("cluster.subject.file-system");
      case ResourceNames.DRBD -> Message.of("cluster.subject.drbd");
      default -> Message.of("cluster.subject.other", failed.resource());
    };
  }
}
