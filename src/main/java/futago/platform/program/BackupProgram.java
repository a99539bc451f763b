package futago.platform.program;

import futago.command.Run;
import futago.text.Message;
import futago.text.TimestampParser;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Paths, invocation and output parsing of `futago-backup`, the node program that creates and
/// restores backups (`installer-resources/backup`).
public final class BackupProgram {
  public static final String PATH = "/usr/local/sbin/futago-backup";
  public static final String SETTINGS = "/etc/futago-backup";

  /// The directory on the node's local disk for restored copies and the last restore drill's
  /// result.
  public static final String STATE_DIRECTORY = "/var/lib/futago-backup";

  /// The age at which the last backup is overdue: one day, plus time to create the next backup.
  public static final Duration MAX_BACKUP_AGE = Duration.ofHours(36);

  /// The delay at which WAL archiving is overdue: more than twice the timeout for one segment.
  public static final Duration MAX_ARCHIVE_DELAY = Duration.ofMinutes(5);

  private static final String ERROR_PREFIX = "futago-backup: ";
  private static final String WAITING = "result: waiting-for-";

  /// The result code of `outlook`, which the caller puts into a message of its own.
  public static final String ARCHIVED = "archived";

  /// The program's other result codes. Each has the message key `backups.said.CODE`.
  static final Set<String> RESULTS =
      Set.of(
          "made",
          "holes",
          "lost",
          "proven",
          "drill-delegated",
          "behavior-changed",
          "indexes-checked",
          "indexes-unchecked",
          "indexes-to-check",
          "fallback",
          "from-corrupt",
          "short",
          "until",
          "restored",
          "rows",
          "counted",
          "unlogged",
          "large-objects",
          "unpublished",
          "roles-left-out",
          "published",
          "subscriptions",
          "detached",
          "key-not-valid",
          "default-tablespace",
          "unfinished-dropped",
          "file-skipped",
          "library-missing",
          "settings-not-inherited",
          "setting-disabled",
          "setting-added",
          "not-checked",
          "other-collation",
          "more-not-checked",
          "corruption-kept",
          "view-not-refreshed",
          "replaced");

  private BackupProgram() {}

  /// Returns a command that runs the program, which itself ends work that stops progressing.
  public static Run call(String... arguments) {
    return Run.asRoot(Stream.concat(Stream.of(PATH), Stream.of(arguments)).toList())
        .within(Run.NO_DEADLINE);
  }

  /// Extracts the program's last error message from its standard error.
  public static Optional<String> errorMessage(String error) {
    return error
        .lines()
        .filter(line -> line.startsWith(ERROR_PREFIX))
        .reduce((_, last) -> last)
        .map(line -> line.substring(ERROR_PREFIX.length()));
  }

  /// Returns what the program is waiting for, if the output line reports a wait.
  public static Optional<Message> waitMessage(String line) {
    return switch (line) {
      case WAITING + "backup" -> Optional.of(Message.of("backups.waits.backup"));
      case WAITING + "restore" -> Optional.of(Message.of("backups.waits.restore"));
      default -> Optional.empty();
    };
  }

  /// Parses a result line, which consists of a code and its values, separated by tabs.
  public static Optional<Message> result(String line) {
    return NodeResult.parse(line).stream()
        .filter(result -> RESULTS.contains(result.code()))
        .map(BackupProgram::describe)
        .findFirst();
  }

  private static Message describe(NodeResult result) {
    String code = result.code();
    String value = result.value(0);
    String detail = result.value(1);
    return switch (code) {
      case "fallback" -> Message.of("backups.said.fallback", value, detail);
      case "rows" -> Message.of("backups.said.rows", value, detail, result.value(2));
      case "counted" -> Message.of("backups.said.counted", value, detail, result.value(2));
      case "other-collation" -> Message.of("backups.said.other-collation", value);
      case "not-checked" -> Message.of("backups.said.not-checked", value, detail);
      case "setting-disabled" -> Message.of("backups.said.setting-disabled", value, detail);
      case "view-not-refreshed" -> Message.of("backups.said.view-not-refreshed", value, detail);
      case "until" ->
          Message.of(
              "backups.said.until",
              TimestampParser.localAndUtc(Instant.parse(value), ZoneId.systemDefault()));
      default -> Message.of("backups.said." + code, value);
    };
  }
}
