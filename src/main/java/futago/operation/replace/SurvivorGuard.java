package futago.operation.replace;

import futago.cluster.model.Finding;
import futago.command.Probe;
import futago.command.UnansweredProbeException;
import futago.engine.Guard;
import futago.operation.ClusterContext;
import futago.remote.RemoteException;
import futago.spec.NodeSpec;
import futago.stage.PlanInput;
import futago.text.Message;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Judges the survivor's state just before a step. The cluster's status cannot be used, because the
/// spec does not describe the cluster until the replacement is complete.
///
/// @param problem returns why the step must not start
record SurvivorGuard(
    ClusterContext cluster, PlanInput input, Function<Survivor, Optional<Finding>> problem)
    implements Guard {
  @Override
  public Optional<Obstacle> evaluate() throws InterruptedException {
    NodeSpec node = input.hosts().replacement().orElseThrow().survivor();
    Probe probe = Survivor.probe(input, node);
    try {
      return problem
          .apply(Survivor.parse(cluster.probe(node, List.of(probe)).text(probe)))
          .map(found -> new Obstacle(found.what(), found.remedy(), true));
    } catch (RemoteException e) {
      return Optional.of(new Obstacle(e.userMessage(), e.remedy(), true));
    } catch (UnansweredProbeException e) {
      return Optional.of(new Obstacle(e.userMessage(), Message.of("remote.untold.cure"), true));
    }
  }

  /// Long enough for Corosync to notice that the old node has stopped.
  @Override
  public Duration timeout() {
    return Duration.ofMinutes(1);
  }
}
