package futago.stage.backup;

import futago.command.Run;
import futago.platform.program.BackupProgram;
import futago.platform.program.CorruptCopy;
import futago.text.Message;
import futago.text.TimestampParser;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.stream.Stream;

/// The target of a point-in-time recovery.
///
/// @param label the base backup; empty for the last backup before the target time
/// @param moment the target time; empty for the end of the WAL archive
public record RestorePoint(Optional<String> label, Optional<ZonedDateTime> moment) {
  public static final RestorePoint LAST = new RestorePoint(Optional.empty(), Optional.empty());
  private static final DateTimeFormatter OFFSET = DateTimeFormatter.ofPattern("xx");

  /// Returns a target time. Without a label, the node chooses the base backup.
  public static RestorePoint at(ZonedDateTime time, Optional<String> label) {
    return new RestorePoint(label, Optional.of(time));
  }

  /// Returns the target that a corrupt copy was restored to.
  public static RestorePoint of(CorruptCopy copy) {
    return new RestorePoint(copy.label(), copy.target());
  }

  /// Whether the corrupt copy is the result of a restore to this target.
  public boolean produced(CorruptCopy copy) {
    return call("prepare").argv().equals(of(copy).call("prepare").argv());
  }

  /// Returns a `futago-backup` command with this target as its first arguments.
  Run call(String verb, String... further) {
    String target =
        moment.map(time -> TimestampParser.EXACT.format(time) + OFFSET.format(time)).orElse("last");
    return BackupProgram.call(
        Stream.concat(Stream.of(verb, label.orElse("last"), target), Stream.of(further))
            .toArray(String[]::new));
  }

  /// Formats the target in local time and UTC, for display before a restore starts.
  public Message target(ZoneId local) {
    return moment
        .map(time ->
            Message.of("backups.target", TimestampParser.localAndUtc(time.toInstant(), local)))
        .orElse(Message.of("backups.target.end"));
  }

  /// Returns the suffix for a restored table or database whose name is already in use.
  String suffix() {
    return moment.map(DateTimeFormatter.ofPattern("_uuuuMMdd_HHmmss")::format).orElse("_restored");
  }
}
