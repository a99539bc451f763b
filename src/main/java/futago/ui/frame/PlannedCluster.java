package futago.ui.frame;

import futago.command.Secret;
import futago.engine.Plan;
import futago.operation.Proposal;
import futago.operation.build.Site;
import futago.remote.RemoteNode;
import futago.stage.backup.RepositoryCheck;
import futago.text.Message;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Two connected and surveyed nodes, and their installation plan.
///
/// @param nodes the connections by node name
/// @param secrets passwords to mask in output
/// @param file the cluster's spec file, if any
/// @param close closes the connections
/// @param time the nodes' clock; empty for real time
/// @param practice present for a simulation and for the lab
/// @param repositoryProblem why the backup repository could not be used
record PlannedCluster(
    Plan plan,
    Map<String, RemoteNode> nodes,
    Set<Secret> secrets,
    Optional<Path> file,
    Runnable close,
    Optional<NodeTime> time,
    Optional<Practice> practice,
    Optional<Message> repositoryProblem) {

  /// A cluster that is not for practice.
  PlannedCluster(
      Plan plan,
      Map<String, RemoteNode> nodes,
      Set<Secret> secrets,
      Optional<Path> file,
      Runnable close,
      Optional<NodeTime> time) {
    this(plan, nodes, secrets, file, close, time, Optional.empty(), Optional.empty());
  }

  /// Returns a copy with the result of the repository's test.
  PlannedCluster with(RepositoryCheck check) {
    Optional<Message> problem =
        check instanceof RepositoryCheck.Failed(Map<String, Message> why)
            ? why.values().stream().findFirst()
            : Optional.empty();
    return new PlannedCluster(plan, nodes, secrets, file, close, time, practice, problem);
  }

  /// Takes the plan that {@link Apply} has proposed for a site.
  static PlannedCluster of(
      Proposal.Ready proposal, Site site, Optional<Path> file, Optional<NodeTime> time) {
    return new PlannedCluster(
        proposal.plan(), site.nodes(), proposal.options().secrets(), file, site::close, time);
  }
}
