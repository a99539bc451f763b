package futago.stage.backup;

import futago.command.Run;
import futago.platform.BackupProgram;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Optional;

/// How far back.
///
/// @param label the backup to begin with; empty for the last one before that moment
/// @param moment empty for as far as the archive goes
public record RestorePoint(Optional<String> label, Optional<ZonedDateTime> moment) {
  public static final RestorePoint LAST = new RestorePoint(Optional.empty(), Optional.empty());

  /// A call of the nodes' program about this point.
  Run call(String verb) {
    return BackupProgram.call(
        verb,
        label.orElse("last"),
        moment.map(DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ssxx")::format).orElse("last"));
  }

  /// What is appended to a name that is in use.
  String suffix() {
    return moment.map(DateTimeFormatter.ofPattern("_uuuuMMdd_HHmmss")::format).orElse("_restored");
  }
}
