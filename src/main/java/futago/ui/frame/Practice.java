package futago.ui.frame;

import futago.practice.workshop.PracticeHosts;
import futago.spec.ClusterSpec;
import futago.ui.talk.TalkProgress;
import futago.ui.workshop.WorkshopState;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/// A practice cluster's hosts and the user's progress on them. Adding a protection replaces the
/// open cluster, so the hosts are shut down only when the last plan that uses them is closed.
final class Practice {
  private final PracticeHosts hosts;
  private final Planner planner;
  private final Runnable cleanUp;
  private final WorkshopState state = new WorkshopState();
  private final TalkProgress talk;
  private final Optional<ConnectTask.Operation> renewal;
  private final AtomicInteger users = new AtomicInteger();

  /// Connects to the hosts and plans a cluster on them. Blocks.
  interface Planner {
    PlannedCluster plan(ClusterSpec spec)
        throws ClusterConnector.NotOpenedException, InterruptedException;
  }

  /// @param cleanUp runs after the hosts are shut down
  Practice(PracticeHosts hosts, Planner planner, Runnable cleanUp) {
    this(hosts, planner, cleanUp, new TalkProgress(), Optional.empty());
  }

  /// @param renewal opens fresh hosts of the same kind, on which the talk continues
  Practice(
      PracticeHosts hosts,
      Planner planner,
      Runnable cleanUp,
      TalkProgress talk,
      Optional<ConnectTask.Operation> renewal) {
    this.talk = talk;
    this.renewal = renewal;
    this.hosts = hosts;
    this.planner = planner;
    this.cleanUp = cleanUp;
  }

  PracticeHosts hosts() {
    return hosts;
  }

  WorkshopState state() {
    return state;
  }

  TalkProgress talk() {
    return talk;
  }

  Optional<ConnectTask.Operation> renewal() {
    return renewal;
  }

  /// Plans a cluster on the hosts. If the first plan fails, the hosts are shut down. Blocks.
  PlannedCluster plan(ClusterSpec spec)
      throws ClusterConnector.NotOpenedException, InterruptedException {
    users.incrementAndGet();
    try {
      PlannedCluster planned = planner.plan(spec);
      Runnable close =
          () -> {
            planned.close().run();
            release();
          };
      return new PlannedCluster(
          planned.plan(),
          planned.nodes(),
          planned.secrets(),
          planned.file(),
          close,
          planned.time(),
          Optional.of(this),
          planned.repositoryProblem());
    } catch (ClusterConnector.NotOpenedException | InterruptedException | RuntimeException e) {
      release();
      throw e;
    }
  }

  private void release() {
    if (users.decrementAndGet() == 0) {
      hosts.close();
      cleanUp.run();
    }
  }
}
