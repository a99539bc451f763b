package futago.cli.plan;

import futago.cli.ask.LoginPrompts;
import futago.cli.ask.SecretPrompt;
import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.context.RemoteFailures;
import futago.cluster.reading.ClusterNodes;
import futago.operation.ClusterContext;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import java.util.List;
import java.util.function.Predicate;

/// Opens the connections of a command, and turns their failures into an exit status.
public final class CliConnections {
  private CliConnections() {}

  /// Returns a cluster whose hosts are contacted on demand. The caller must close its connections.
  public static ClusterContext onDemand(Cli cli, ClusterSpec spec, boolean acceptHostKeys) {
    return contextOf(cli, spec, new LoginPrompts(cli, acceptHostKeys).connectOnDemand(spec));
  }

  /// Connects to hosts up front, so that all failures are reported together.
  ///
  /// @param canBeAbsent whether the command works without the hosts of these names
  /// @throws CliFailure unless the only failures are that such hosts are unreachable
  public static ClusterContext connect(
      Cli cli,
      ClusterSpec spec,
      List<NodeSpec> hosts,
      boolean acceptHostKeys,
      Predicate<List<String>> canBeAbsent)
      throws CliFailure, InterruptedException {
    return connect(cli, spec, hosts, new LoginPrompts(cli, acceptHostKeys), canBeAbsent);
  }

  private static ClusterContext connect(
      Cli cli,
      ClusterSpec spec,
      List<NodeSpec> hosts,
      LoginPrompts prompts,
      Predicate<List<String>> canBeAbsent)
      throws CliFailure, InterruptedException {
    ClusterNodes nodes = prompts.connectOnDemand(spec);
    List<RemoteException> failures = nodes.connect(hosts);
    boolean onlyUnreachable =
        failures.stream().allMatch(each -> each.kind() == RemoteException.Kind.UNREACHABLE);
    if (failures.isEmpty()
        || (onlyUnreachable
            && canBeAbsent.test(failures.stream().map(RemoteException::node).toList()))) {
      return contextOf(cli, spec, nodes);
    }
    nodes.close();
    CliFailure failure = RemoteFailures.of(failures);
    // A password that could not be prompted for counts as a usage error.
    throw failures.stream().allMatch(each -> prompts.wereUnansweredFor(each.node()))
        ? new CliFailure(ExitStatus.BAD_INPUT, failure.errors())
        : failure;
  }

  /// Connects to every host of the spec.
  public static ClusterContext connectAll(Cli cli, ClusterSpec spec, boolean acceptHostKeys)
      throws CliFailure, InterruptedException {
    return connect(cli, spec, spec.hosts(), acceptHostKeys, _ -> false);
  }

  /// Connects to every host of the spec, and lets the user confirm the new key of a reinstalled
  /// one.
  public static ClusterContext connectReplacingKeys(Cli cli, ClusterSpec spec, PlanOptions options)
      throws CliFailure, InterruptedException {
    LoginPrompts prompts =
        new LoginPrompts(cli, options.acceptHostKeys()).replacingKeys(options.consent().texts());
    return connect(cli, spec, spec.hosts(), prompts, _ -> false);
  }

  private static ClusterContext contextOf(Cli cli, ClusterSpec spec, ClusterNodes nodes) {
    return new ClusterContext(spec, nodes, cli.context().clock(), 1, SecretPrompt.resolver(cli));
  }
}
