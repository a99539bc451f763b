package futago.platform;

import futago.command.Run;
import futago.text.Message;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The program on the nodes that makes and restores backups (`installer-resources/backup`): where
/// it lies, how it is called, and what it says for people.
public final class BackupProgram {
  public static final String PATH = "/usr/local/sbin/futago-backup";
  public static final String SETTINGS = "/etc/futago-backup";

  /// On a node's own disk: copies, and what came of the last drill.
  public static final String OWN = "/var/lib/futago-backup";

  /// When the last backup is overdue: after a day, and time to make one.
  public static final Duration OLD = Duration.ofHours(36);

  /// When log has waited too long: longer than the nodes wait for one piece, twice.
  public static final Duration SLOW = Duration.ofMinutes(5);

  private static final String COMPLAINT = "futago-backup: ";
  private static final Map<String, String> RESULTS =
      Map.of(
          "the archive breaks off before ",
          "short",
          "made ",
          "made",
          "restored as ",
          "restored",
          "what was replaced is in ",
          "replaced",
          "the newest row is the cluster's: ",
          "proven",
          "last completed transaction was at log time ",
          "until");

  private BackupProgram() {}

  /// A call, with time enough for a large database and a slow repository.
  public static Run call(String... words) {
    return Run.asRoot(Stream.concat(Stream.of(PATH), Stream.of(words)).toList())
        .within(Duration.ofHours(24));
  }

  /// Why it has failed, by its standard error.
  public static Optional<String> complaint(String error) {
    return error
        .lines()
        .filter(line -> line.startsWith(COMPLAINT))
        .reduce((_, last) -> last)
        .map(line -> line.substring(COMPLAINT.length()));
  }

  /// What a call waits for, where a line of its output tells.
  public static Optional<Message> delay(String line) {
    return switch (line) {
      case "waiting for another backup" -> Optional.of(Message.of("backups.waits.backup"));
      case "waiting for another restore" -> Optional.of(Message.of("backups.waits.restore"));
      default -> Optional.empty();
    };
  }

  /// What has come of a call, where a line of its output tells.
  public static Optional<Message> result(String line) {
    return RESULTS.entrySet().stream()
        .filter(each -> line.startsWith(each.getKey()))
        .findAny()
        .map(
            each ->
                Message.of(
                    "backups.said." + each.getValue(), line.substring(each.getKey().length())));
  }
}
