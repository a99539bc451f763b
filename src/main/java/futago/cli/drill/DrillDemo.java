package futago.cli.drill;

import futago.cli.build.DemoCommand;
import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cluster.reading.ClusterNodes;
import futago.cluster.reading.ClusterReader;
import futago.command.Secret;
import futago.engine.EventListener;
import futago.engine.RunOptions;
import futago.engine.RunOutcome;
import futago.operation.ClusterContext;
import futago.operation.OperationRun;
import futago.operation.build.Apply;
import futago.operation.build.BuildSecrets;
import futago.operation.drill.Drill;
import futago.operation.drill.DrillOptions;
import futago.platform.Platforms;
import futago.practice.simulation.SimulatedDrills;
import futago.practice.simulation.SimulatedHosts;
import futago.practice.simulation.SimulationAccess;
import futago.spec.ClusterSpec;
import futago.spec.PlatformName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Runs drills on two simulated nodes. The cluster is built silently, and the drills then run as on
/// real nodes.
///
/// @param platform the platform to simulate
record DrillDemo(Cli cli, DrillSettings settings, Optional<PlatformName> platform) {
  private static final double SPEED = 30;

  /// A slower write interval, because each simulated row costs as much real CPU time as a real one,
  /// although simulated time runs faster.
  private static final Duration PACE = Duration.ofMillis(500);

  private static final Duration LONGEST_START = Duration.ofMinutes(5);

  int run(List<Drill> drills) throws Exception {
    PlatformName name = platform.orElse(PlatformName.DEBIAN_COROSYNC);
    Secret password = Secret.password();
    try (SimulatedHosts simulation = SimulatedHosts.start(name, SPEED);
        var access = new SimulationAccess(simulation)) {
      if (!settings.json()) {
        ClusterSpec spec = simulation.spec();
        cli.out(
            cli.style()
                .warning(
                    cli.text(
                        "cli.drill.demo",
                        spec.firstNode().name(),
                        spec.secondNode().name(),
                        Platforms.planned(name, spec).title(),
                        Long.toString(Math.round(SPEED)))));
        cli.out("");
      }
      build(simulation, access, password);
      try (var nodes = new ClusterNodes(simulation.spec(), node -> () -> access.connect(node))) {
        awaitHealthy(simulation, nodes);
        DrillOptions wanted = settings.options();
        int status =
            new DrillConsole(
                    cli,
                    settings,
                    SimulatedDrills.environment(simulation, nodes, password),
                    new DrillOptions(wanted.stay(), PACE, wanted.timeout()),
                    Optional.empty())
                .run(drills);
        DemoCommand.requireModeled(simulation);
        return status;
      }
    }
  }

  private static void build(SimulatedHosts simulation, SimulationAccess access, Secret password)
      throws Exception {
    ClusterContext cluster = access.cluster();
    try (var _ = cluster.nodes()) {
      var apply =
          new Apply(RunOptions.defaults(), BuildSecrets.of(cluster.spec(), password, Map.of()));
      RunOutcome outcome =
          new OperationRun(cluster, apply.name(), Optional.empty())
              .execute(apply.propose(cluster), EventListener.NONE);
      DemoCommand.requireModeled(simulation);
      if (!(outcome instanceof RunOutcome.Done)) {
        throw new CliFailure(ExitStatus.FAILED, "cli.drill.demo-unbuilt");
      }
    }
  }

  private static void awaitHealthy(SimulatedHosts simulation, ClusterNodes nodes)
      throws CliFailure, InterruptedException {
    var reader = new ClusterReader(simulation.spec(), nodes, simulation.clock());
    var end = simulation.clock().instant().plus(LONGEST_START);
    while (!reader.read().hasFullRedundancy()) {
      if (simulation.clock().instant().isAfter(end)) {
        throw new CliFailure(ExitStatus.FAILED, "cli.drill.demo-unbuilt");
      }
      simulation.sleep(Duration.ofSeconds(1));
    }
  }
}
