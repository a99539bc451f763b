package futago.cluster.health;

import com.fasterxml.jackson.annotation.JsonInclude;
import futago.cluster.model.OutageCause;
import futago.cluster.model.Tone;
import futago.text.Message;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// An outage, a move of the database, the fencing of a node, or several of these; or a disk event.
///
/// @param seconds how long clients could not write; 0 if no check noticed an interruption
/// @param ongoing whether they still cannot
/// @param from the node that was active before, or the node of a disk event
/// @param to the node that was active afterward; empty while that is unknown
/// @param fencing the fencing that was part of it
/// @param partial whether it might have lasted longer, which only a missing log could tell
public record Incident(
    Instant start,
    long seconds,
    boolean ongoing,
    OutageCause cause,
    String from,
    Optional<String> to,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Fencing> fencing,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean partial) {
  /// Fencing outside any recorded outage.
  ///
  /// @param served whether the survivor is known to have served clients at that time
  static Incident of(Fencing fencing, boolean served) {
    return new Incident(
        fencing.time(),
        0,
        false,
        OutageCause.FENCED,
        fencing.by(),
        Optional.of(fencing.by()).filter(_ -> served),
        Optional.of(fencing),
        false);
  }

  public Instant end() {
    return start.plusSeconds(seconds);
  }

  /// Returns the same incident with the duration that a client has measured.
  public Incident lasting(long measuredSeconds) {
    return new Incident(start, measuredSeconds, ongoing, cause, from, to, fencing, false);
  }

  Incident with(Fencing during) {
    return new Incident(start, seconds, ongoing, cause, from, to, Optional.of(during), partial);
  }

  /// Such as "alice failed. Down for 6 s. The database moved to bob."
  public Message describe() {
    if (cause.isDiskEvent()) {
      return cause.describe(from);
    }
    if (cause == OutageCause.FENCED) {
      Message fenced = fencing.orElseThrow().describe();
      return to.isPresent() ? Message.of("cluster.now.but", fenced, cause.describe(from)) : fenced;
    }
    Message what =
        fencing
            .map(each -> Message.of("cluster.now.but", cause.describe(from), each.describe()))
            .orElseGet(() -> cause.describe(from));
    Message both = Message.of("cluster.now.but", what, downtime());
    return to.filter(node -> !node.equals(from))
        .map(node -> Message.of("cluster.now.but", both, Message.of("history.moved", node)))
        .orElse(both);
  }

  private Message downtime() {
    Message duration = TransientState.formatDuration(Duration.ofSeconds(seconds));
    if (ongoing) {
      return Message.of("history.still-down", duration);
    }
    if (seconds == 0) {
      return Message.of(partial ? "history.down-unknown" : "history.brief");
    }
    return Message.of(partial ? "history.down-at-least" : "history.down", duration);
  }

  /// The severity for display.
  public Tone tone() {
    if (ongoing) {
      return Tone.BAD;
    }
    return cause.isPlanned() ? Tone.PLAIN : Tone.WARN;
  }
}
