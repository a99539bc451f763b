package futago.cli.build;

import futago.cli.ask.PlatformOption;
import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.plan.Consent;
import futago.cli.plan.OperationRunner;
import futago.cli.plan.PlanOptions;
import futago.cli.progress.Style;
import futago.command.Secret;
import futago.engine.RunOptions;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.build.Apply;
import futago.operation.build.BuildSecrets;
import futago.operation.build.Site;
import futago.platform.Platforms;
import futago.practice.simulation.SimulatedHosts;
import futago.practice.simulation.SimulationAccess;
import futago.spec.ClusterSpec;
import futago.spec.PlatformName;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `futago demo`: builds a cluster on two simulated nodes and shows a failover. The output is the
/// same as that of `apply` and `status`, but is always labeled as simulated.
@Command
public final class DemoCommand implements Callable<Integer> {
  /// Simulated seconds per real second: slow enough to follow, and fast enough to finish soon.
  private static final double NORMAL_SPEED = 10;

  private static final double FAST_SPEED = 60;

  private final Cli cli;

  @Mixin private final PlatformOption platform = new PlatformOption();

  @Option(names = "--fast", descriptionKey = "fast")
  private boolean fast;

  public DemoCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws Exception {
    PlatformName name = platform.platform().orElse(PlatformName.EL6_HEARTBEAT);
    try (SimulatedHosts simulation = SimulatedHosts.start(name, fast ? FAST_SPEED : NORMAL_SPEED);
        var access = new SimulationAccess(simulation)) {
      introduce(simulation, name);
      int status = build(access);
      if (status == ExitStatus.DONE) {
        new DemoFailover(cli, simulation, access).run();
      }
      requireModeled(simulation);
      return status;
    }
  }

  private void introduce(SimulatedHosts simulation, PlatformName name) {
    ClusterSpec spec = simulation.spec();
    Style style = cli.style();
    cli.out(
        style.warning(
            cli.text(
                "cli.demo.intro",
                spec.firstNode().name(),
                spec.secondNode().name(),
                Platforms.planned(name, spec.postgresql().version()).title())));
    cli.out(cli.text("cli.demo.pace", Long.toString(Math.round(simulation.speed()))));
    cli.out("");
  }

  /// Runs the full installation.
  private int build(SimulationAccess access) throws Exception {
    ClusterContext cluster = access.cluster();
    PlanOptions options = new PlanOptions().resumedBy("futago demo");
    try (var runner = new OperationRunner(cli, cluster, options, access.directory())) {
      Site site = Site.of(cluster);
      HostNotices.describe(cli, site);
      var apply =
          new Apply(
              RunOptions.defaults(), BuildSecrets.of(cluster.spec(), Secret.password(), Map.of()));
      return runner.run(new Operation.Decided(Apply.NAME, apply.propose(site)), Consent.given());
    }
  }

  /// Fails if a simulated node received a command that it does not implement, because the demo
  /// would then be meaningless.
  public static void requireModeled(SimulatedHosts simulation) throws CliFailure {
    List<String> unknown = simulation.unknownCommands();
    if (!unknown.isEmpty()) {
      throw new CliFailure(ExitStatus.FAILED, "cli.demo.unmodelled", String.join("\n  ", unknown));
    }
  }
}
