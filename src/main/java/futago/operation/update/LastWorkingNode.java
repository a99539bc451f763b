package futago.operation.update;

import futago.cluster.model.Finding;
import futago.cluster.model.Requirement;
import futago.engine.Guard;
import futago.operation.ClusterContext;
import futago.operation.action.RequirementScripts;
import futago.remote.RemoteException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Keeps a node from being updated while only that node has something that the databases use. This
/// happens if a failover moves the database to an updated node that a switchover would refuse.
///
/// @param programs the directory of PostgreSQL's programs on the nodes
/// @param next the node that is about to be updated
record LastWorkingNode(ClusterContext cluster, String programs, String next, String active)
    implements Guard {

  @Override
  public Optional<Obstacle> evaluate() throws InterruptedException {
    Optional<Finding> problem;
    try {
      problem = problem();
    } catch (RemoteException e) {
      problem = Optional.of(new Finding(e.userMessage(), e.remedy()));
    }
    return problem.map(why -> new Obstacle(why.what(), why.remedy(), false));
  }

  /// Old databases often refer to a library that neither node has. That is no reason to stop.
  private Optional<Finding> problem() throws RemoteException, InterruptedException {
    var scripts = new RequirementScripts(cluster, programs);
    List<String> broken = brokenOnActive(scripts);
    if (broken.isEmpty()) {
      return Optional.empty();
    }
    Optional<List<String>> alsoBroken = scripts.unmet(next, broken);
    if (alsoBroken.isEmpty()) {
      return Optional.of(Finding.of("health.unmet.unknown", next));
    }
    List<String> brokenOnBoth = files(alsoBroken.get());
    return files(broken).stream()
        .filter(file -> !brokenOnBoth.contains(file))
        .findFirst()
        .map(file -> Finding.of("updates.refused.last-working", next, active, file));
  }

  /// Empty if the active node cannot tell in time, as before a switchover. Otherwise a server with
  /// very many databases could never be updated.
  private List<String> brokenOnActive(RequirementScripts scripts) throws InterruptedException {
    try {
      return scripts.broken(active).orElse(List.of());
    } catch (RemoteException _) {
      return List.of();
    }
  }

  private static List<String> files(List<String> lines) {
    return lines.stream()
        .flatMap(line -> Requirement.parse(line).stream())
        .map(Requirement::name)
        .toList();
  }

  @Override
  public Duration timeout() {
    return Duration.ZERO;
  }
}
