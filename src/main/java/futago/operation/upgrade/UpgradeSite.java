package futago.operation.upgrade;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.NodeReport;
import futago.command.Probe;
import futago.command.Run;
import futago.engine.Plan;
import futago.engine.Stage;
import futago.engine.Step;
import futago.operation.ClusterContext;
import futago.operation.PlanningException;
import futago.operation.Proposal;
import futago.operation.action.ActionGuards;
import futago.operation.action.DiskDifferences;
import futago.platform.Platforms;
import futago.platform.program.NodeResult;
import futago.remote.CommandResult;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import futago.spec.InvalidSpecException;
import futago.spec.NodeSpec;
import futago.spec.Problem;
import futago.spec.VersionEdit;
import java.util.List;
import java.util.Optional;

/// A running cluster as an upgrade sees it.
///
/// @param cluster the cluster with the version that is in service, whatever `cluster.json` says
/// @param versionInFile the version that `cluster.json` names
record UpgradeSite(
    ClusterContext cluster,
    String versionInFile,
    ClusterStatus status,
    NodeSpec active,
    UpgradeState state) {

  /// Reads the state from the active node, which the status must have.
  static UpgradeSite read(ClusterContext cluster, ClusterStatus status)
      throws PlanningException, RemoteException, InterruptedException {
    NodeSpec active = cluster.node(nodeWithDisk(status).orElseThrow());
    UpgradeState state = UpgradeState.parse(ask(cluster, active, program(cluster, status).state()));
    return new UpgradeSite(
        cluster.withSpec(specWith(cluster.spec(), state.version())),
        cluster.spec().postgresql().version(),
        status,
        active,
        state);
  }

  static Optional<String> nodeWithDisk(ClusterStatus status) {
    return status
        .groupOn()
        .or(() ->
            status.nodes().stream()
                .filter(node -> node.dataDisk().isPresent())
                .map(NodeReport::node)
                .findFirst());
  }

  /// @throws PlanningException if Futago does not support the version
  static ClusterSpec specWith(ClusterSpec spec, String version) throws PlanningException {
    try {
      return VersionEdit.apply(spec, version);
    } catch (InvalidSpecException e) {
      throw new PlanningException(
          PlanningException.Kind.INVALID_INPUT,
          e.problems().stream().map(Problem::message).toList());
    }
  }

  ClusterSpec spec() {
    return cluster.spec();
  }

  NodeSpec standby() {
    return spec().peerOf(active);
  }

  /// Returns this site with the nodes' roles exchanged.
  UpgradeSite afterSwitchover() {
    return new UpgradeSite(cluster, versionInFile, status, standby(), state);
  }

  UpgradeProgram program() {
    return program(cluster, status);
  }

  private static UpgradeProgram program(ClusterContext cluster, ClusterStatus status) {
    return new UpgradeProgram(
        cluster.spec(), Platforms.planned(status.platform().orElseThrow(), cluster.spec()));
  }

  /// Whether the nodes' settings, the backups or `cluster.json` still have to follow a switch.
  boolean needsCompletion() {
    return state.unfinished() || !versionInFile.equals(state.version());
  }

  /// Returns why the standby could not take over now.
  Optional<Proposal.Refused> withoutRedundancy() {
    return ActionGuards.againstSwitchover(spec(), Optional.empty(), status)
        .or(() -> DiskDifferences.NONE.refusalIfExceeded(status));
  }

  /// Whether a node has the server of a major version.
  boolean hasServer(NodeSpec node, String version) throws RemoteException, InterruptedException {
    Probe exists =
        Probe.yesOrNo(
            "server-installed",
            "[ -x " + program().platform().postgresqlPrograms(version) + "/pg_upgrade ]");
    return cluster.probe(node, List.of(exists)).yes(exists);
  }

  /// Returns the results of a verb that only reads the databases.
  List<NodeResult> inspect(String... words) throws RemoteException, InterruptedException {
    return ask(cluster, active, program().inspect(words));
  }

  private static List<NodeResult> ask(ClusterContext cluster, NodeSpec node, Run run)
      throws RemoteException, InterruptedException {
    CommandResult answer = cluster.nodes().get(node.name()).run(run);
    if (!answer.succeeded() || !("\n" + answer.output().strip()).endsWith("\nend")) {
      Object why =
          UpgradeOutput.failure(answer.output())
              .<Object>map(Finding::what)
              .orElse(answer.error().strip());
      throw RemoteException.of(
          node.name(), RemoteException.Kind.PROTOCOL, null, "upgrade.unreadable", why);
    }
    return NodeResult.parse(answer.output());
  }

  /// Returns a plan for both nodes.
  Plan plan(List<Step> steps) {
    return new Plan(spec(), active, List.of(new Stage("upgrade", steps)));
  }

  /// Returns a plan that does not need the standby.
  Plan planOnActive(List<Step> steps) {
    return new Plan(spec(), active, List.of(new Stage("upgrade", steps)), List.of(active));
  }
}
