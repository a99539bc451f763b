package futago.operation.action;

import futago.command.Content;
import futago.command.Run;
import futago.operation.ClusterContext;
import futago.platform.PostgresqlScripts;
import futago.remote.CommandResult;
import futago.remote.RemoteException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Lists what the database needs, and checks a node against it. The scripts are sent to the nodes,
/// so a new node needs nothing installed. Each result is empty if its script did not finish.
///
/// @param programs the directory of PostgreSQL's programs on the nodes
public record RequirementScripts(ClusterContext cluster, String programs) {
  /// CentOS 6 has no setpriv, and its PostgreSQL lacks the system views.
  private static final String AS_POSTGRES =
      """
      command -v setpriv >/dev/null || { echo end; exit; }
      unset HOME
      exec setpriv --reuid=postgres --regid=postgres --init-groups sh -c "$@"
      """;

  private static final String BROKEN_ITEM = "(extension|library|symbol|dictionary)\\|.*";
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /// Returns the configuration's errors, or else the requirements that the active node meets.
  public Optional<List<String>> requirements(String active)
      throws RemoteException, InterruptedException {
    return list(active, PostgresqlScripts.listRequirements());
  }

  /// Returns the extensions, libraries and dictionaries that the databases refer to, but that do
  /// not work on the active node.
  public Optional<List<String>> broken(String active) throws RemoteException, InterruptedException {
    return list(active, PostgresqlScripts.listBrokenItems())
        .map(lines -> lines.stream().filter(line -> line.matches(BROKEN_ITEM)).toList());
  }

  /// Returns one line for each thing that a node lacks.
  public Optional<List<String>> unmet(String node, List<String> requirements)
      throws RemoteException, InterruptedException {
    return run(node, PostgresqlScripts.unmetRequirements(), String.join("\n", requirements) + "\n");
  }

  private Optional<List<String>> list(String active, String script)
      throws RemoteException, InterruptedException {
    String mount = cluster.spec().drbd().mount();
    return run(active, script, "", mount + "/data", mount, cluster.spec().virtualIp().address());
  }

  /// Returns the lines before `end`.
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
}
