package futago.operation.action;

import futago.cluster.model.Finding;
import futago.cluster.model.Requirement;
import futago.cluster.model.WarningType;
import futago.engine.Guard;
import futago.operation.ClusterContext;
import futago.remote.RemoteException;
import futago.text.Message;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Checks that a node could serve the database that runs on its peer. `futago-health` runs the same
/// scripts every few minutes. This result is current.
///
/// @param programs the directory of PostgreSQL's programs on the nodes
public record ReadinessCheck(ClusterContext cluster, String programs, String active, String target)
    implements Guard {

  /// Returns everything that would keep the target from serving, as one finding.
  public Optional<Finding> obstacle() throws InterruptedException {
    List<String> lines = requirements();
    Optional<Finding> error = configurationError(lines);
    try {
      return error.isPresent() || lines.isEmpty() ? error : unmet(lines);
    } catch (RemoteException e) {
      return Optional.of(new Finding(e.userMessage(), e.remedy()));
    }
  }

  /// Empty if the active node cannot tell. A server that is in trouble must still be movable, and
  /// the database returns if it fails to start on the target.
  private List<String> requirements() throws InterruptedException {

    try {
      return scripts().requirements(active).orElse(List.of());
    } catch (RemoteException _) {
      return List.of();
    }
  }

  private static Optional<Finding> configurationError(List<String> lines) {
    return lines.stream()
        .map(line -> line.split("\\|", 4))
        .filter(parts -> parts.length == 4 && parts[0].equals("error"))
        .map(parts -> Finding.of(WarningType.CONFIGURATION.key(), parts[1], parts[2], parts[3]))
        .findFirst();
  }

  private Optional<Finding> unmet(List<String> requirements)
      throws RemoteException, InterruptedException {
    Optional<List<String>> unmet = scripts().unmet(target, requirements);
    if (unmet.isEmpty()) {
      return Optional.of(Finding.of("health.unmet.unknown", target));
    }
    List<Finding> findings =
        unmet.get().stream()
            .flatMap(line -> Requirement.parse(line).stream())
            .flatMap(requirement -> requirement.unmetOn(target).stream())
            .toList();
    return findings.stream()
        .map(Finding::what)
        .reduce((first, second) -> Message.of("cluster.now.but", first, second))
        .map(all -> new Finding(all, findings.getFirst().remedy()));
  }

  private RequirementScripts scripts() {
    return new RequirementScripts(cluster, programs);
  }

  @Override
  public Optional<Obstacle> evaluate() throws InterruptedException {
    return obstacle().map(why -> new Obstacle(why.what(), why.remedy(), false));
  }

  @Override
  public Duration timeout() {
    return Duration.ZERO;
  }
}
