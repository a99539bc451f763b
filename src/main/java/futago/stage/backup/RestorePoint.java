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
/// @param occurrence which one is meant, from 1, if the clock has shown that time more than once; 0
///   if the user has not said
public record RestorePoint(Optional<String> label, Optional<ZonedDateTime> moment, int occurrence) {
  public static final RestorePoint LAST = new RestorePoint(Optional.empty(), Optional.empty(), 0);
  private static final DateTimeFormatter OFFSET = DateTimeFormatter.ofPattern("xx");

  /// Returns a target time. Without a label, the node chooses the base backup.
  public static RestorePoint at(ZonedDateTime time, Optional<String> label) {
    return new RestorePoint(label, Optional.of(time), 0);
  }

  /// Parses a typed target time. If the result is empty, [TimestampParser#problem] says why.
  ///
  /// @param now supplies the date and the zone if the input has none
  public static Optional<RestorePoint> parse(String typed, ZonedDateTime now) {
    return TimestampParser.read(typed, now)
        .map(time ->
            new RestorePoint(
                Optional.empty(), Optional.of(time), TimestampParser.occurrence(typed)));
  }

  /// Like [#parse], but a blank input means the end of the WAL archive.
  public static Optional<RestorePoint> parseOrLast(String typed, ZonedDateTime now) {
    return typed.isBlank() ? Optional.of(LAST) : parse(typed, now);
  }

  /// Returns the target that a corrupt copy was restored to.
  public static RestorePoint of(CorruptCopy copy) {
    return new RestorePoint(copy.label(), copy.target(), copy.occurrence());
  }

  public RestorePoint from(Optional<String> otherLabel) {
    return new RestorePoint(otherLabel, moment, occurrence);
  }

  /// Whether this is the target that `futago-backup` has stored as that word.
  public boolean isStoredAs(String word) {
    return targetArgument().replace(' ', 'T').equals(word);
  }

  /// Whether the corrupt copy is the result of a restore to this target.
  public boolean produced(CorruptCopy copy) {
    return call("prepare").argv().equals(of(copy).call("prepare").argv());
  }

  /// Returns a `futago-backup` command with this target as its first arguments.
  Run call(String verb, String... further) {
    return BackupProgram.call(
        Stream.concat(Stream.of(verb, label.orElse("last"), targetArgument()), Stream.of(further))
            .toArray(String[]::new));
  }

  private String targetArgument() {
    return moment
        .map(time -> TimestampParser.EXACT.format(time) + OFFSET.format(time) + occurrenceSuffix())
        .orElse("last");
  }

  private String occurrenceSuffix() {
    return occurrence == 0 ? "" : "#" + occurrence;
  }

  /// Formats the target in local time and UTC, for display before a restore starts.
  public Message target(ZoneId local) {
    return moment
        .map(time ->
            Message.of(
                "backups.target",
                TimestampParser.localAndUtc(time.toInstant(), local) + occurrenceSuffix()))
        .orElse(Message.of("backups.target.end"));
  }

  /// Returns the suffix for a restored table or database whose name is already in use.
  public String suffix() {
    return moment.map(DateTimeFormatter.ofPattern("_uuuuMMdd_HHmmss")::format).orElse("_restored");
  }
}
