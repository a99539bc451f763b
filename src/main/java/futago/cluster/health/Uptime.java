package futago.cluster.health;

import com.fasterxml.jackson.annotation.JsonProperty;
import futago.text.Message;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.Optional;

/// The measured availability in the last days. Planned downtime counts, and unobserved time does
/// not.
///
/// @param days the length of the period
/// @param observedSeconds how much of it was observed
public record Uptime(int days, long observedSeconds, long downSeconds) {
  /// The availability in percent, rounded down so that it is never overstated. Empty if nothing was
  /// observed.
  @JsonProperty
  public Optional<BigDecimal> percent() {
    if (observedSeconds == 0) {
      return Optional.empty();
    }
    return Optional.of(
        BigDecimal.valueOf(100 * (observedSeconds - downSeconds))
            .divide(BigDecimal.valueOf(observedSeconds), 4, RoundingMode.DOWN));
  }

  /// Such as "Last 30 days: 99.9990 % (down for 25 s; 720 h observed)".
  public Message describe() {
    return percent()
        .map(percent ->
            Message.of(
                "history.uptime",
                days,
                percent.toPlainString(),
                TransientState.formatDuration(Duration.ofSeconds(downSeconds)),
                observed()))
        .orElseGet(() -> Message.of("history.uptime-unknown", days));
  }

  /// Whether the availability is at least the given percentage.
  public boolean reaches(String target) {
    return percent().filter(percent -> percent.compareTo(new BigDecimal(target)) >= 0).isPresent();
  }

  private Message observed() {
    Duration observed = Duration.ofSeconds(observedSeconds);
    return observed.toDays() >= 2
        ? Message.of("history.days", observed.toDays())
        : TransientState.formatDuration(observed);
  }
}
