package futago.simulator;

import static org.assertj.core.api.Assertions.assertThat;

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

/// A drill to interrupt with a crash. Afterward, the manual steps in {@link Mending} must make the
/// cluster healthy.
///
/// @param cluster the cluster to run the drill on
/// @param drill the drill
record DrillDeed(SimulatedCluster cluster, Drill drill) implements Deed {
  private static final DrillOptions OPTIONS =
      new DrillOptions(true, Duration.ofSeconds(1), Duration.ofMinutes(30));

  @Override
  public String name() {
    return drill.toString();
  }

  @Override
  public Aftermath begin(ActionDeath death) throws InterruptedException {
    try (var nodes = new ClusterNodes(cluster.simulation.spec(), death::to)) {
      DrillEnvironment ground = cluster.ground(nodes);
      var runner = new DrillRunner(mortal(ground, death));
      DrillPlan plan = runner.plan(drill);
      assertThat(plan).as(drill.id()).isInstanceOf(DrillPlan.Ready.class);
      death.arm();
      Thread drilling = Thread.ofVirtual().start(() -> run(runner, (DrillPlan.Ready) plan, death));
      while (!drilling.join(Duration.ofMillis(5))) {
        if (death.isDead()) {
          drilling.interrupt();
        }
      }
    }
    return new Mending(cluster)::afterwards;
  }

  private static void run(DrillRunner runner, DrillPlan.Ready plan, ActionDeath death) {
    try {
      runner.run(
          plan,
          OPTIONS,
          event -> {
            if (event instanceof DrillEvent.PhaseBegan began) {
              death.comes("phase " + began.phase());
            }
          });
    } catch (DrillRefusedException | InterruptedException e) {
      if (!death.isDead()) {
        throw new AssertionError(e);
      }
    }
  }

  private static DrillEnvironment mortal(DrillEnvironment ground, ActionDeath death) {
    PowerControl power = ground.power().orElseThrow();
    return new DrillEnvironment(
        ground.spec(),
        ground.nodes(),
        ground.target(),
        ground.time(),
        ground.clock(),
        ground.pace(),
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
                if (death.isDead() || death.comes("not switched " + what)) {
                  throw new PowerException(
                      new Finding(Message.of("killed"), Message.of("killed")), null);
                }
              }
            }),
        true);
  }
}
