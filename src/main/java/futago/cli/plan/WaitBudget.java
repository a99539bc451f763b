package futago.cli.plan;

import futago.cluster.model.Finding;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.PlanningException;
import futago.operation.Proposal;
import futago.remote.RemoteException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BiConsumer;

/// The time that `--wait` allows, shared by all proposals before one run. Only waiting counts
/// against it, so planning and prompts can take as long as they need.
final class WaitBudget {
  private final ClusterContext cluster;
  private Duration remaining;
  private Optional<Instant> waitingSince = Optional.empty();

  WaitBudget(ClusterContext cluster, Duration total) {
    this.cluster = cluster;
    this.remaining = total;
  }

  /// Returns an operation's proposal, after waiting out retryable refusals for the remaining time.
  ///
  /// @param onRetry receives each distinct reason, and the longest time that this call waits
  Proposal propose(Operation operation, BiConsumer<Finding, Duration> onRetry)
      throws PlanningException, RemoteException, InterruptedException {
    waitingSince = Optional.empty();
    Proposal proposal =
        cluster.propose(
            operation,
            remaining,
            why -> {
              waitingSince = waitingSince.or(() -> Optional.of(cluster.clock().instant()));
              onRetry.accept(why, remaining);
            });
    waitingSince.ifPresent(
        since -> remaining = remaining.minus(Duration.between(since, cluster.clock().instant())));
    return proposal;
  }
}
