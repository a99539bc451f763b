package futago.operation.action;

import futago.cluster.health.ClientFindings;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.ServerState;
import futago.engine.Guard;
import futago.operation.ClusterContext;
import futago.text.Message;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Judges an action by the cluster status, and remembers that status for the summary.
final class OutcomeGuard implements Guard {
  /// How long a guard waits for the cluster to settle.
  static final Duration SETTLING = Duration.ofSeconds(30);

  private final ClusterContext cluster;
  private final ActionVerdict verdict;
  private volatile ClusterStatus after;
  private Optional<Instant> clientsFailingSince = Optional.empty();

  OutcomeGuard(ClusterContext cluster, ActionVerdict verdict) {
    this.cluster = cluster;
    this.verdict = verdict;
  }

  ActionVerdict verdict() {
    return verdict;
  }

  @Override
  public Optional<Guard.Obstacle> evaluate() throws InterruptedException {
    after = cluster.status();
    Optional<Finding> clients = verdict.clientFailure(after);
    boolean isTemporary = mightClear(clients) || verdict.isStartPending(after);
    return verdict
        .unmetPostcondition(after)
        .or(() -> clients)
        .map(why -> new Guard.Obstacle(why.what(), why.remedy(), isTemporary));
  }

  /// The client checks need a moment to notice a database that has just started, however long that
  /// start took.
  private boolean mightClear(Optional<Finding> clientFailure) {
    if (clientFailure.isEmpty() || after.serverState() == ServerState.BUSY_RECOVERY) {
      clientsFailingSince = Optional.empty();
      return clientFailure.isPresent();
    }
    Instant now = cluster.clock().instant();
    Instant since = clientsFailingSince.orElse(now);
    clientsFailingSince = Optional.of(since);
    return now.isBefore(since.plus(SETTLING));
  }

  /// A start can include crash recovery.
  @Override
  public Duration timeout() {
    return verdict.leavesStartToPacemaker() ? ActionCommands.MOVE_TIMEOUT : SETTLING;
  }

  List<Message> summary() {
    return Stream.concat(
            Stream.of(verdict.summary(after)),
            ClientFindings.ofForcedStops(after).map(Finding::what))
        .toList();
  }
}
