package futago.operation.upgrade;

import futago.cluster.model.Finding;
import futago.cluster.model.Requirement;
import futago.engine.Guard;
import futago.operation.action.RequirementScripts;
import futago.platform.Platform;
import futago.remote.RemoteException;
import futago.spec.NodeSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Checks that both nodes have, for another major version, every library, extension and dictionary
/// that the databases use now.
record TargetReadiness(UpgradeSite site, String version) implements Guard {
  private static final Set<String> IN_VERSION_DIRECTORY =
      Set.of("extension", "library", "symbol", "dictionary");

  /// Returns what each node lacks.
  List<Finding> unmet() throws RemoteException, InterruptedException {
    Platform platform = site.program().platform();
    String oldPrograms = platform.postgresqlPrograms(site.state().version());
    String newPrograms = platform.postgresqlPrograms(version);
    Optional<List<String>> current =
        new RequirementScripts(site.cluster(), oldPrograms).requirements(site.active().name());
    if (current.isEmpty()) {
      return List.of(Finding.of("health.unmet.unknown", site.active().name()));
    }
    var wanted = new ArrayList<>(List.of("program|" + newPrograms + "/postgres|" + version));
    current.get().stream()
        .flatMap(line -> Requirement.parse(line).stream())
        .filter(each -> IN_VERSION_DIRECTORY.contains(each.kind()))
        .forEach(
            each -> wanted.add(each.kind() + "|" + forVersion(each.name()) + "|" + each.value()));
    var findings = new ArrayList<Finding>();
    for (NodeSpec node : site.spec().nodes()) {
      Optional<List<String>> unmet =
          new RequirementScripts(site.cluster(), newPrograms).unmet(node.name(), wanted);
      if (unmet.isEmpty()) {
        findings.add(Finding.of("health.unmet.unknown", node.name()));
      }
      unmet.orElse(List.of()).stream()
          .flatMap(
              line -> Requirement.parse(line).flatMap(each -> each.unmetOn(node.name())).stream())
          .forEach(findings::add);
    }
    return List.copyOf(findings);
  }

  /// The version is a directory of its own on Debian, and ends `/usr/pgsql-NN` on Enterprise Linux.
  private String forVersion(String path) {
    return path.replaceFirst(
        "^(/usr/(?:lib/postgresql/|share/postgresql/|pgsql-))" + site.state().version() + "/",
        "$1" + version + "/");
  }

  @Override
  public Optional<Obstacle> evaluate() throws InterruptedException {
    List<Finding> findings;
    try {
      findings = unmet();
    } catch (RemoteException e) {
      findings = List.of(new Finding(e.userMessage(), e.remedy()));
    }
    return Obstacles.joined(findings).map(why -> new Obstacle(why.what(), why.remedy(), false));
  }

  @Override
  public Duration timeout() {
    return Duration.ZERO;
  }
}
