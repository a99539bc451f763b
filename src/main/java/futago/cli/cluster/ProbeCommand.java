package futago.cli.cluster;

import futago.cli.ask.HostKeyOption;
import futago.cli.ask.LoginPrompts;
import futago.cli.ask.SpecFile;
import futago.cli.ask.TimeSpan;
import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.context.RemoteFailures;
import futago.cluster.client.ProbeClock;
import futago.cluster.client.ProbeException;
import futago.cluster.client.ProbeTarget;
import futago.cluster.client.RoleTarget;
import futago.cluster.reading.ClusterNodes;
import futago.command.Secret;
import futago.operation.build.PostgresPassword;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `futago probe`: writes rows through the virtual IP and measures downtime and lost rows.
@Command
public final class ProbeCommand implements Callable<Integer> {
  private static final String ANY = "any";

  private final Cli cli;

  @Mixin private final SpecFile file = new SpecFile();

  @Option(
      names = "--for",
      paramLabel = "TIME",
      descriptionKey = "probe-for",
      converter = TimeSpan.class)
  private Duration time = Duration.ofMinutes(1);

  @Option(
      names = "--every",
      paramLabel = "TIME",
      descriptionKey = "probe-every",
      converter = TimeSpan.class)
  private Duration pace = Duration.ofMillis(100);

  @Option(names = "--through", paramLabel = "NODE|any", descriptionKey = "probe-through")
  private Optional<String> through = Optional.empty();

  @Option(names = "--keep-table", descriptionKey = "probe-keep-table")
  private boolean keepTable;

  @Option(names = "--remove", descriptionKey = "probe-remove")
  private boolean remove;

  @Option(names = "--json", descriptionKey = "probe-json")
  private boolean json;

  @Mixin private final HostKeyOption hostKeys = new HostKeyOption();

  public ProbeCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws Exception {
    ClusterSpec spec = file.read(cli);
    List<String> routes = routes(spec);
    Optional<Secret> given = PostgresPassword.given(cli.context().environment());
    try (ClusterNodes nodes = new LoginPrompts(cli, hostKeys.accept()).connectOnDemand(spec);
        ProbeTarget target = new RoleTarget(spec, nodes::get, routes, given)) {
      return remove
          ? ProbeRun.removeTable(cli, target)
          : new ProbeRun(cli, target, ProbeClock.REAL, time, pace, keepTable, json).run();
    } catch (ProbeException e) {
      if (e.getCause() instanceof RemoteException node) {
        if (given.isEmpty() && !spec.postgresql().access().superuserIsLocal()) {
          cli.report("cli.probe.no-role", PostgresPassword.VARIABLE);
        }
        throw RemoteFailures.of(node);
      }
      throw new CliFailure(
          ExitStatus.FAILED,
          "cli.probe.unreachable",
          spec.virtualIp().address(),
          Integer.toString(spec.postgresql().port()),
          e.getMessage());
    }
  }

  /// Returns the routes to the virtual IP: direct, or tunneled through nodes.
  private List<String> routes(ClusterSpec spec) throws CliFailure {
    List<String> names = spec.nodes().stream().map(NodeSpec::name).toList();
    if (through.isEmpty()) {
      return List.of(RoleTarget.DIRECTLY);
    }
    if (through.get().equals(ANY)) {
      return names;
    }
    if (!names.contains(through.get())) {
      throw new CliFailure(
          ExitStatus.BAD_INPUT,
          "cli.probe.no-such-node",
          through.get(),
          names.stream().collect(Collectors.joining(", ")));
    }
    return List.of(through.get());
  }
}
