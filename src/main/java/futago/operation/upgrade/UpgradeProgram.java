package futago.operation.upgrade;

import futago.command.Content;
import futago.command.Run;
import futago.command.Shell;
import futago.command.Template;
import futago.platform.Platform;
import futago.platform.ResourceAgent;
import futago.platform.Superuser;
import futago.platform.program.BackupProgram;
import futago.platform.program.NodeLibrary;
import futago.spec.ClusterSpec;
import futago.text.Message;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Assembles and calls the node's program, `installer-resources/upgrade`. It is sent for each
/// upgrade, and its job continues if the connection is lost.
public record UpgradeProgram(ClusterSpec spec, Platform platform) {
  private static final String PATH = "/run/futago-upgrade/program";
  private static final List<String> PARTS =
      List.of("common", "collation", "survey", "convert", "checks", "rehearse", "job");

  /// Each of these files becomes a constant of the program, such as `ROWS_SQL`. The comparison is
  /// that of an import.
  private static final List<String> CONSTANTS =
      List.of(
          "import/all-schemas.sql",
          "import/rows.sql",
          "import/catalog.sql",
          "upgrade/sizes.sql",
          "upgrade/collated-indexes.sql",
          "upgrade/refresh-collations.sql");

  private static final String INSTALL =
      """
      install -d -m 755 "${1%/*}" && cat >"$1.new" && [ "$(wc -c <"$1.new")" = "$2" ] && chmod 644 "$1.new" && mv "$1.new" "$1"
      """;

  /// Without `--norc`, a Bash started through SSH tries to read root's `.bashrc`.
  private static final List<String> AS_ROOT = List.of("bash", "--norc");

  private static final List<String> AS_POSTGRES =
      List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups", "bash", "--norc");

  /// A server with many tables takes minutes to inspect, and hours to analyze.
  private static final Duration TIMEOUT = Duration.ofHours(12);

  /// Returns the command that puts the program into the node's memory.
  public Run install() {
    var program = new Content.Text(text());
    return Run.script(INSTALL, PATH, Integer.toString(program.bytes().length))
        .withInput(program)
        .withBrief(Message.of("upgrade.brief.install"), "cat >" + PATH);
  }

  /// Calls a verb of the installed program, as root.
  public static Run call(String... words) {
    return command(AS_ROOT, PATH, words);
  }

  /// Calls a verb of the installed program, as postgres.
  public static Run callAsPostgres(String... words) {
    return command(AS_POSTGRES, PATH, words);
  }

  /// Prints the state of the data directories, without installing the program.
  Run state() {
    return command(AS_ROOT, "-s", "state").withInput(new Content.Text(text()));
  }

  /// Calls a verb that only reads the databases, without installing the program.
  public Run inspect(String... words) {
    return command(AS_POSTGRES, "-s", words).withInput(new Content.Text(text()));
  }

  private static Run command(List<String> shell, String script, String... words) {
    return Run.asRoot(
            Stream.of(shell, List.of(script), List.of(words)).flatMap(List::stream).toList())
        .within(TIMEOUT)
        .withBrief(
            Message.of("upgrade.brief.call"), "bash " + PATH + " " + Shell.quote(List.of(words)));
  }

  private String text() {
    var parts = new StringBuilder(Superuser.functions());
    parts.append(
        NodeLibrary.text(
            "result", "clock", "mount", "space", "scratch", "job", "private-server", "behavior"));
    parts.append(NodeLibrary.constants(CONSTANTS));
    PARTS.forEach(part ->
        parts.append(Template.render(NodeLibrary.resource("upgrade", part + ".sh"), Map.of())));
    return Template.render(
        "upgrade/futago-upgrade.sh",
        Map.of(
            "self",
            PATH,
            "mount",
            Shell.quote(spec.drbd().mount()),
            "port",
            spec.postgresql().port(),
            "programs",
            platform.postgresqlPrograms("VERSION"),
            "hold",
            ResourceAgent.HOLD,
            "backupProgram",
            BackupProgram.PATH,
            "parts",
            parts));
  }
}
