package futago.simulator;

import futago.cluster.model.Finding;
import futago.cluster.reading.ClusterNodes;
import futago.operation.drill.Drill;
import futago.operation.drill.DrillEnvironment;
import futago.operation.drill.DrillEvent;
import futago.operation.drill.DrillOptions;
import futago.operation.drill.DrillPlan;
import futago.operation.drill.DrillRefusedException;
import futago.operation.drill.DrillRunner;
import futago.operation.drill.PowerControl;
import futago.operation.drill.PowerException;
import futago.text.Message;
import java.time.Duration;
import java.util.Optional;

/// A drill to interrupt with a crash. Afterward, the manual steps in {@link ManualRecovery} must
/// make the cluster healthy.
///
/// @param cluster the cluster to run the drill on
/// @param drill the drill
record CrashableDrill(SimulatedCluster cluster, Drill drill) implements CrashableOperation {
  private static final DrillOptions OPTIONS =
      new DrillOptions(true, Duration.ofSeconds(1), Duration.ofMinutes(30));

  @Override
  public String name() {
    return drill.toString();
  }

  @Override
  public Aftermath begin(SimulatedCrash crash) throws InterruptedException {
    try (var nodes = new ClusterNodes(cluster.simulation.spec(), crash::to)) {
      DrillEnvironment environment = cluster.environment(nodes);
      var runner = new DrillRunner(mortal(environment, crash), Optional.empty());
      DrillPlan.Ready plan = SimulatedCluster.awaitPlan(runner, drill);
      crash.arm();
      Thread drilling = Thread.ofVirtual().start(() -> run(runner, plan, crash));
      while (!drilling.join(Duration.ofMillis(5))) {
        if (crash.isDead()) {
          crash.end(drilling);
        }
      }
    }
    return new ManualRecovery(cluster)::afterwards;
  }

  private static void run(DrillRunner runner, DrillPlan.Ready plan, SimulatedCrash crash) {
    try {
      runner.run(
          plan,
          OPTIONS,
          event -> {
            if (event instanceof DrillEvent.PhaseBegan began) {
              crash.comes("phase " + began.phase());
            }
          });
    } catch (DrillRefusedException | InterruptedException e) {
      if (!crash.isDead()) {
        throw new AssertionError(e);
      }
    }
  }

  private static DrillEnvironment mortal(DrillEnvironment environment, SimulatedCrash crash) {
    PowerControl power = environment.power().orElseThrow();
    return new DrillEnvironment(
        environment.spec(),
        environment.nodes(),
        environment.target(),
        environment.time(),
        environment.clock(),
        environment.pace(),
        Optional.of(
            new PowerControl() {
              @Override
              public Message description() {
                return power.description();
              }

              @Override
              public void off(String node) throws PowerException, InterruptedException {
                alive("off " + node);
                power.off(node);
              }

              @Override
              public void on(String node) throws PowerException, InterruptedException {
                alive("on " + node);
                power.on(node);
              }

              private void alive(String what) throws PowerException {
                if (crash.isDead() || crash.comes("not switched " + what)) {
                  throw new PowerException(
                      new Finding(Message.of("killed"), Message.of("killed")), null);
                }
              }
            }),
        true);
  }
}
