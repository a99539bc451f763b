package futago.platform;

import futago.command.Run;
import futago.command.Shell;
import futago.spec.ClusterSpec;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Connects to PostgreSQL as the superuser, through `postgresql/superuser.sh`.
public final class Superuser {
  /// The version is read on the node, because `cluster.json` might be wrong about a cluster that
  /// Futago did not build. The replica role keeps the users' event triggers, which might rely on
  /// their own search path, away from Futago's statements.
  private static final String RUN =
      """
      version=
      [ ! -r "$1/PG_VERSION" ] || read -r version <"$1/PG_VERSION"
      superuser_environment "$version" session_replication_role=replica
      shift
      exec "$@"
      """;

  private Superuser() {}

  /// Returns the shell functions without their comments, for embedding in another script.
  public static String functions() {
    return PostgresqlScripts.part("superuser")
        .lines()
        .filter(line -> !line.isBlank() && !line.strip().startsWith("#"))
        .collect(Collectors.joining("\n", "", "\n"));
  }

  /// Returns a command that runs a client program of the running server, such as `pg_dump`. No
  /// login script can add to its output, and without a terminal it reads passwords from its input.
  public static Run client(ClusterSpec spec, List<String> command) {
    var arguments = new ArrayList<>(command);
    arguments.addFirst(spec.drbd().mount() + "/data");
    return Run.script(
        "exec setsid --wait setpriv --reuid=postgres --regid=postgres --init-groups sh -c %s futago \"$@\""
            .formatted(Shell.quote(functions() + PostgresqlScripts.part("client"))),
        arguments);
  }

  /// Returns a command that runs `psql` on the node that has the database.
  ///
  /// @param program the name or path of `psql`
  /// @param options its options, after `-X`
  public static Run psql(ClusterSpec spec, String program, String... options) {
    var command = new ArrayList<>(List.of(program, "-X"));
    command.addAll(List.of(options));
    var arguments = new ArrayList<>(command);
    arguments.addFirst(spec.drbd().mount() + "/data");
    return Run.script(functions() + RUN, arguments)
        .as("postgres")
        .withBrief(Message.of("platform.brief.superuser"), Shell.quote(command));
  }
}
