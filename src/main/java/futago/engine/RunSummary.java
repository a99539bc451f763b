package futago.engine;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;
import java.util.List;

/// The statistics of a run.
///
/// @param satisfied the number of steps that needed no change
/// @param applied the number of steps that were applied and verified
/// @param failed the number of steps that failed
/// @param changes the number of actions that changed something, counted per node
/// @param roundTrips the number of commands of any kind sent to the nodes
/// @param duration the total duration
/// @param remote the time during which at least one node was running a command or being waited for
public record RunSummary(
    int satisfied,
    int applied,
    int failed,
    int changes,
    int roundTrips,
    @JsonProperty("whole") Duration duration,
    Duration remote) {
  /// Adds up the runs that were parts of one task.
  public static RunSummary total(List<RunSummary> parts, Duration duration) {
    return new RunSummary(
        parts.stream().mapToInt(RunSummary::satisfied).sum(),
        parts.stream().mapToInt(RunSummary::applied).sum(),
        parts.stream().mapToInt(RunSummary::failed).sum(),
        parts.stream().mapToInt(RunSummary::changes).sum(),
        parts.stream().mapToInt(RunSummary::roundTrips).sum(),
        duration,
        parts.stream().map(RunSummary::remote).reduce(Duration.ZERO, Duration::plus));
  }
}
