package futago.engine;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;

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
    Duration remote) {}
