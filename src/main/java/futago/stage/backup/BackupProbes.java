package futago.stage.backup;

import futago.command.Facts;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Shell;
import futago.platform.Superuser;
import futago.platform.program.BackupProgram;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.stage.CheckContext;
import java.math.BigInteger;
import java.util.Map;
import java.util.Optional;

/// The probes that the backup steps use.
public final class BackupProbes {
  /// Checks whether `futago-backup` is installed on a node.
  public static final Probe SET_UP =
      Probe.yesOrNo("backups-set-up", "[ -e " + BackupProgram.PATH + " ]");

  /// Queries the program's local state, without contacting the repository.
  static final Probe STATE =
      Probe.text(
          "backups",
          "(?s)(now .*\\n)?end",
          "if [ -e %1$s ]; then %1$s state; else echo end; fi".formatted(BackupProgram.PATH));

  /// Succeeds on a standby whose system disk was too small for the last restore drill.
  static final Probe DRILL_DELEGATED =
      Probe.yesOrNo("drill-delegated", "[ -e /run/futago-backup.delegated ]");

  /// Queries the installed pgBackRest version, or else apt's candidate version if there is one.
  static final Probe VERSION =
      Probe.text(
          "pgbackrest-version",
          "pgBackRest \\d{1,4}\\.\\d{1,4}\\S*|absent( \\d{1,4}\\.\\d{1,4})?",
          """
          if command -v pgbackrest >/dev/null; then pgbackrest version; exit; fi
          echo absent $(apt-cache policy pgbackrest 2>/dev/null | sed -n 's/^ *Candidate: \\([0-9]*\\.[0-9]*\\).*/\\1/p')
          """);

  /// On Enterprise Linux, pgBackRest needs libssh2 from EPEL. If dnf cannot determine whether it is
  /// available, the installation is attempted anyway.
  static final Probe LIBSSH2 =
      Probe.text(
          "libssh2",
          "available|unavailable|unknown",
          """
          if command -v pgbackrest >/dev/null || rpm -q libssh2 >/dev/null; then echo available
          elif ! found=$(timeout 45 dnf -q repoquery libssh2 2>/dev/null); then echo unknown
          elif [ -n "$found" ]; then echo available
          else echo unavailable
          fi
          """);

  private static final String SETTINGS =
      """
      SELECT system_identifier, (SELECT sum(pg_database_size(oid)) FROM pg_database), current_setting('archive_mode'),
        (SELECT setting FROM pg_file_settings WHERE name IN ('archive_command', 'archive_library') AND setting <> ''
          AND seqno IN (SELECT max(seqno) FROM pg_file_settings GROUP BY name) ORDER BY name DESC LIMIT 1)
      FROM pg_control_system()\
      """;

  private BackupProbes() {}

  /// Checks whether the cluster was restored from the repository and has not replaced the original.
  public static Probe readOnly(ClusterSpec spec) {
    return Probe.yesOrNo(
        "backups-read-only",
        "[ -e %s ]".formatted(Shell.quote(spec.drbd().mount() + "/futago-backup/read-only")));
  }

  /// The running database.
  ///
  /// @param identity the system identifier
  /// @param archives whether the server was started with `archive_mode` enabled
  /// @param command the `archive_command` or `archive_library` in the configuration files
  public record Database(
      String node, String identity, long bytes, boolean archives, String command) {}

  /// Returns the probe that queries the {@link Database}.
  public static Probe database(ClusterSpec spec) {
    String script =
        Superuser.functions()
            + """
            superuser_environment "$(cat "$1/PG_VERSION")"
            psql -XAtw -p "$2" -c "$3" 2>/dev/null || psql -XAtw -p "$2" -c "$3" template1
            """;
    Run query =
        Run.as(
            "postgres",
            "sh",
            "-c",
            script,
            "-",
            spec.drbd().mount() + "/data",
            Integer.toString(spec.postgresql().port()),
            SETTINGS);
    return Probe.text(
        "archiving",
        "(?s)none|-?\\d+\\|\\d{1,18}\\|(on|off|always)\\|.*",
        "if [ -s %s ]; then %s; else echo none; fi"
            .formatted(
                Shell.quote(spec.drbd().mount() + "/data/postmaster.pid"),
                Shell.quote(Shell.argvForRoot(query))));
  }

  /// Returns the database from whichever node is running it.
  public static Optional<Database> database(ClusterSpec spec, Map<String, Facts> all) {
    for (NodeSpec node : spec.nodes()) {
      String[] fields = all.get(node.name()).text(database(spec)).split("\\|", 4);
      if (fields.length == 4) {
        // PostgreSQL shows identifiers created in 2038 or later as negative numbers.
        String identity = Long.toUnsignedString(new BigInteger(fields[0]).longValue());
        return Optional.of(
            new Database(
                node.name(),
                identity,
                Long.parseLong(fields[1]),
                !fields[2].equals("off"),
                fields[3]));
      }
    }
    return Optional.empty();
  }

  /// Returns whether the {@link #STATE} output of any node has a line of the given kind.
  static boolean hasStateLine(CheckContext context, String kind) {
    return context.all().values().stream()
        .anyMatch(facts ->
            facts.text(STATE).lines().anyMatch(line -> line.split(" ", 2)[0].equals(kind)));
  }
}
