package futago.operation.drill;

import futago.cluster.health.ClusterHealth;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.NodeCondition;
import futago.operation.action.ActionRequest;
import futago.operation.action.DiskDifferences;
import futago.operation.drill.DrillEvent.Phase;
import futago.platform.ResourceNames;
import futago.text.Message;
import java.time.Duration;
import java.util.Optional;

/// Returns a cluster to its state before the drill.
///
/// @param plan the drill's plan
/// @param options the drill's options
/// @param steps runs cleanups and the switchback
/// @param observer polls the cluster
/// @param rows tracks whether the client can write
/// @param tolerance the tolerance for measured times
/// @param onCleanupNeeded called when the database needs a cleanup before it can start again
record Recovery(
    DrillPlan.Ready plan,
    DrillOptions options,
    DrillStepExecutor steps,
    DrillObserver observer,
    WriteTracker rows,
    Duration tolerance,
    Runnable onCleanupNeeded) {
  /// The final state of the cluster.
  ///
  /// @param returned whether the database is on the original node
  /// @param healthy whether the cluster was healthy at the last poll
  record FinalState(boolean returned, boolean healthy) {}

  /// How long the cluster must stay healthy to count as recovered. A delayed outage, such as a
  /// cleanup that moves the database again, shows up within this time.
  private static final Duration SETTLED = Duration.ofSeconds(5);

  /// Pacemaker's timeout for promoting DRBD. After a partition, a node that assumed its peer was
  /// dead keeps trying to promote, and would succeed if the next drill cut the replication link.
  private static final Duration LONGEST_PROMOTION = Duration.ofMinutes(3);

  private static final Duration BETWEEN_CLEANUPS = Duration.ofSeconds(20);

  /// Longer than the resource group takes to start.
  private static final Duration LONGEST_DOWN = Duration.ofSeconds(90);

  /// Waits until the cluster is healthy again, regardless of which node is active.
  ///
  /// @return the time from which the cluster stayed fully redundant; empty on timeout
  Optional<Duration> await() throws InterruptedException {
    Duration end = observer.now().plus(options.timeout());
    Duration nextCleanup = observer.now();
    Optional<Duration> redundant = Optional.empty();
    boolean hasFailCount = plan.drill().isCounted();
    Duration lastRunning = observer.now();
    Duration lastBroken = observer.now();
    Duration lastPartitioned =
        plan.drill() == Drill.CLUSTER_LINK ? observer.now() : LONGEST_PROMOTION.negated();
    while (observer.now().compareTo(end) < 0) {
      ClusterStatus status = observer.poll();
      lastRunning = status.groupOn().isPresent() ? observer.now() : lastRunning;
      boolean stuck = observer.now().minus(lastRunning).compareTo(LONGEST_DOWN.plus(tolerance)) > 0;
      if (!rows.served()) {
        redundant = Optional.empty();
      }
      if (redundant.isEmpty() && status.hasFullRedundancy() && rows.served()) {
        redundant = Optional.of(observer.now());
      }
      lastPartitioned = status.partitioned() ? observer.now() : lastPartitioned;
      if (!ClusterHealth.of(status).healthy() || !rows.served() || hasFailCount) {
        lastBroken = observer.now();
      } else if (observer.now().minus(lastBroken).compareTo(SETTLED) >= 0
          && observer.now().minus(lastPartitioned).compareTo(LONGEST_PROMOTION) >= 0) {
        return redundant;
      }
      if (hasFailCount && redundant.isPresent()) {
        cleanUp(status, Optional.of(ResourceNames.GROUP));
        hasFailCount = false;
        nextCleanup = observer.now().plus(BETWEEN_CLEANUPS);
      } else if (observer.now().compareTo(nextCleanup) >= 0
          && (stuck || status.groupOn().isPresent())
          && canBeCleaned(status)) {
        if (stuck) {
          onCleanupNeeded.run();
        }
        cleanUp(status, Optional.empty());
        nextCleanup = observer.now().plus(BETWEEN_CLEANUPS);
      }
      observer.pause();
    }
    return Optional.empty();
  }

  /// Whether there are failures to clear and both nodes are online. The database need not be
  /// running: a rejoining node that is too busy to be probed in time can block it permanently.
  private static boolean canBeCleaned(ClusterStatus status) {
    return status
        .pacemaker()
        .filter(view -> !view.failedActions().isEmpty())
        .filter(view ->
            view.nodes().stream().allMatch(node -> node.condition() == NodeCondition.ONLINE))
        .isPresent();
  }

  private void cleanUp(ClusterStatus status, Optional<String> resource)
      throws InterruptedException {
    // Ignore the result: remaining failures show up in a later poll and are cleaned up then.
    steps.tryAction(new ActionRequest.Cleanup(resource), status);
  }

  /// Switches the database back to the original node, unless the options say to leave it.
  ///
  /// @param recovered whether the cluster had become healthy; if so, a single poll that finds a
  ///   node too busy to answer is ignored
  FinalState finish(boolean recovered) throws InterruptedException {
    ClusterStatus status = recovered ? awaitHealthy() : observer.poll();
    boolean healthy = ClusterHealth.of(status).healthy();
    if (status.groupOn().equals(Optional.of(plan.active()))) {
      return new FinalState(true, healthy);
    }
    if (options.stay() || !healthy) {
      return new FinalState(false, healthy);
    }
    observer.phase(Phase.RETURN, Message.of("drill.phase.return", plan.active()));
    var request = new ActionRequest.Switchover(Optional.of(plan.active()));
    boolean moved =
        plan.differences().covers(DiskDifferences.of(status)) && steps.tryAction(request, status);
    boolean healthyAgain = ClusterHealth.of(awaitHealthy()).healthy();
    return new FinalState(moved && healthyAgain, healthyAgain);
  }

  /// Polls until the cluster is healthy or the timeout expires, and returns the last status.
  private ClusterStatus awaitHealthy() throws InterruptedException {
    Duration end = observer.now().plus(options.timeout());
    ClusterStatus status = observer.poll();
    while (!ClusterHealth.of(status).healthy() && observer.now().compareTo(end) < 0) {
      observer.pause();
      status = observer.poll();
    }
    return status;
  }
}
