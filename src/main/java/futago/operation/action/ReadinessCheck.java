package futago.operation.action;

import futago.cluster.model.Finding;
import futago.cluster.model.HealthReport;
import futago.cluster.model.Requirement;
import futago.command.Content;
import futago.command.Run;
import futago.engine.Guard;
import futago.operation.ClusterContext;
import futago.platform.PostgresqlScripts;
import futago.remote.CommandResult;
import futago.remote.RemoteException;
import futago.text.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Checks that a node could serve the database that runs on its peer. `futago-health` runs the same
/// scripts every few minutes. Here they are sent to the nodes, so the result is current, and a new
/// node needs nothing installed.
///
/// @param programs the directory of PostgreSQL's programs on the nodes
public record ReadinessCheck(ClusterContext cluster, String programs, String active, String target)
    implements Guard {
  /// CentOS 6 has no setpriv, and its PostgreSQL lacks the system views.
  private static final String AS_POSTGRES =
      """
      command -v setpriv >/dev/null || { echo end; exit; }
      unset HOME
      exec setpriv --reuid=postgres --regid=postgres --init-groups sh -c "$@"
      """;

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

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
    String mount = cluster.spec().drbd().mount();
    try {
      return run(active, PostgresqlScripts.listRequirements(), "", mount + "/data", mount)
          .orElse(List.of());
    } catch (RemoteException _) {
      return List.of();
    }
  }

  private static Optional<Finding> configurationError(List<String> lines) {
    return lines.stream()
        .map(line -> line.split("\\|", 4))
        .filter(parts -> parts.length == 4 && parts[0].equals("error"))
        .map(parts -> Finding.of(HealthReport.Warning.CONFIGURATION, parts[1], parts[2], parts[3]))
        .findFirst();
  }

  private Optional<Finding> unmet(List<String> requirements)
      throws RemoteException, InterruptedException {
    Optional<List<String>> unmet =
        run(target, PostgresqlScripts.unmetRequirements(), String.join("\n", requirements) + "\n");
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

  /// Returns the lines before `end`; empty if the script did not get that far.
  private Optional<List<String>> run(String node, String script, String input, String... further)
      throws RemoteException, InterruptedException {
    var arguments = new ArrayList<>(List.of(script, "futago", programs));
    arguments.addAll(List.of(further));
    CommandResult result =
        cluster
            .hosts()
            .get(node)
            .run(
                Run.script(AS_POSTGRES, arguments)
                    .withInput(new Content.Text(input))
                    .within(TIMEOUT));
    return Optional.of(result.output().lines().toList())
        .filter(lines -> result.succeeded() && !lines.isEmpty() && lines.getLast().equals("end"))
        .map(lines -> lines.subList(0, lines.size() - 1));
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
