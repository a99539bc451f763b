package futago.operation.importing;

import futago.command.Content;
import futago.command.Run;
import futago.command.Shell;
import futago.command.Template;
import futago.platform.Platform;
import futago.platform.Superuser;
import futago.platform.program.NodeLibrary;
import futago.spec.ClusterSpec;
import futago.text.Message;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Assembles and calls the node's program, `installer-resources/import`. It is sent for each
/// import, so it works on clusters of every release.
record ImportProgram(ClusterSpec spec, Platform platform) {
  static final String WORK = "/var/lib/futago-import";
  static final String SCRATCH = WORK + "/scratch";

  private static final String PATH = "/run/futago-import/program";
  private static final List<String> PARTS =
      List.of("common", "record", "job", "source", "load", "proof", "move", "scratch", "trial");

  /// Each of these files becomes a constant of the program, such as `IS_EMPTY_SQL`.
  private static final List<String> CONSTANTS =
      List.of(
          "lock.sql",
          "logged.sql",
          "excluded.sql",
          "statements.awk",
          "trial.awk",
          "all-schemas.sql",
          "rows.sql",
          "catalog.sql",
          "sample.sql",
          "is-empty.sql",
          "owners.sql",
          "errors.awk");

  /// Without `--norc`, a Bash started through SSH tries to read root's `.bashrc`.
  private static final List<String> AS_POSTGRES =
      List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups", "bash", "--norc");

  private static final String INSTALL =
      """
      install -d -m 755 "${1%/*}" && install -d -m 700 -o postgres -g postgres "$2" "${1%/*}/status" || exit
      cat >"$1.new" && [ "$(wc -c <"$1.new")" = "$3" ] && chmod 644 "$1.new" && mv "$1.new" "$1"
      """;

  /// Returns the command that puts the program into the node's memory.
  Run install() {
    var program = new Content.Text(text());
    return Run.script(INSTALL, PATH, WORK, Integer.toString(program.bytes().length))
        .withInput(program)
        .withBrief(Message.of("import.brief.install"), "cat >" + PATH);
  }

  /// Calls a verb of the installed program, as postgres.
  static Run call(String... words) {
    return Run.asRoot(
            Stream.of(AS_POSTGRES, List.of(PATH), List.of(words)).flatMap(List::stream).toList())
        .withBrief(
            Message.of("import.brief.call"), "bash " + PATH + " " + Shell.quote(List.of(words)));
  }

  /// Creates the scratch directory for a dump file of this size. It waits for a file system that is
  /// still growing.
  static Run makeRoom(long bytes) {
    return Run.asRoot("bash", PATH, "make_room", Long.toString(bytes)).within(Run.NO_DEADLINE);
  }

  /// Starts the job.
  static Run start(JobVariables job) {
    return Run.asRoot("bash", PATH, "start").withInput(job.content());
  }

  /// Calls a verb without installing the program, for inspections that must change nothing.
  Run callDirectly(String verb, JobVariables job) {
    return callDirectly(AS_POSTGRES, verb, job);
  }

  /// Loads the schemas into a sandbox, which only root can create.
  Run trySchemas(JobVariables job) {
    return callDirectly(List.of("bash", "--norc"), "try", job).within(Duration.ofHours(6));
  }

  private Run callDirectly(List<String> shell, String verb, JobVariables job) {
    String program = text();
    List<String> words =
        List.of(
            "-c",
            "LC_ALL=C IFS= read -r -N \"$1\" program && shift && eval \"$program\"",
            "futago-import",
            Integer.toString(program.getBytes(StandardCharsets.UTF_8).length),
            verb);
    return Run.asRoot(Stream.concat(shell.stream(), words.stream()).toList())
        .withInput(job.after(program));
  }

  private String text() {
    var parts =
        new StringBuilder(Superuser.functions())
            .append(
                NodeLibrary.text(
                    "result",
                    "drbd",
                    "mount",
                    "space",
                    "scratch",
                    "job",
                    "private-server",
                    "sandbox",
                    "wal-size",
                    "functions",
                    "loader",
                    "behavior"))
            .append(
                NodeLibrary.constants(CONSTANTS.stream().map(file -> "import/" + file).toList()));
    PARTS.forEach(part -> parts.append(resource(part + ".sh")));
    String version = spec.postgresql().version();
    return Template.render(
        "import/futago-import.sh",
        Map.of(
            "programs",
            platform.postgresqlPrograms(version),
            "self",
            PATH,
            "work",
            WORK,
            "mount",
            Shell.quote(spec.drbd().mount()),
            "resource",
            Shell.quote(spec.drbd().resource()),
            "minor",
            spec.drbd().minor(),
            "port",
            spec.postgresql().port(),
            "version",
            version,
            "parts",
            parts));
  }

  static String resource(String file) {
    return Template.render("import/" + file, Map.of());
  }
}
