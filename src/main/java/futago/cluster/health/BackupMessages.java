package futago.cluster.health;

import futago.cluster.model.Backups;
import futago.platform.program.CorruptCopy;
import futago.text.Message;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Messages about a cluster's backups, shared by the CLI, the GUI and the report.
public final class BackupMessages {
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

  private BackupMessages() {}

  /// The age of the last backup, and the date of the last successful restore drill.
  public static Message last(Optional<Backups> wanted) {
    if (wanted.isEmpty()) {
      return Message.of("backups.none");
    }
    Backups backups = wanted.get();
    if (backups.readOnly()) {
      return Message.of("backups.none");
    }
    if (backups.made().isEmpty()) {
      return Message.of(
          backups.activeNode().isEmpty() && backups.lacking().size() < 2
              ? "backups.untold"
              : "backups.none-yet");
    }
    if (!backups.isReadable()) {
      return Message.of("backups.unreadable");
    }
    Message age = age(backups, backups.made().getLast().ended());
    return backups
        .proven()
        // The drill restored a backup that the repository no longer has.
        .filter(time -> !time.isBefore(backups.made().getFirst().began()))
        .map(time ->
            Message.of(
                "backups.last", age, LocalDate.ofInstant(time, ZoneId.systemDefault()).toString()))
        // Either node might keep the record of the last drill.
        .orElseGet(() ->
            Message.of(
                backups.clocks().size() < 2 ? "backups.last-only" : "backups.last-unproven", age));
  }

  /// Describes the possible recovery targets, what cannot be restored, and what restores have left
  /// behind.
  public static List<Message> recoverySummary(Backups backups) {
    var lines = new ArrayList<Message>();
    backups
        .recoveryRanges()
        .forEach(span -> lines.add(Message.of("backups.span", time(span.from()), time(span.to()))));
    if (!backups.made().isEmpty()) {
      List<Backups.Span> periods = backups.periods();
      IntStream.range(1, periods.size())
          .filter(index -> periods.get(index).from().isAfter(backups.made().getFirst().ended()))
          .mapToObj(index ->
              Message.of(
                  "backups.clock-set",
                  time(periods.get(index - 1).to()),
                  time(periods.get(index).from())))
          .forEach(lines::add);
    }
    var closing = new HashSet<Backups.Backup>();
    for (Backups.Gap gap : backups.gaps()) {
      backups
          .after(gap)
          .filter(next -> !next.equals(backups.made().getFirst()) && closing.add(next))
          .ifPresent(next ->
              lines.add(
                  Message.of("backups.gap", time(gap.from()), time(next.ended()), cause(gap))));
    }
    OffsiteFindings.age(backups).ifPresent(lines::add);
    backups.damaged().forEach(label -> lines.add(Message.of("backups.damaged", label)));
    backups.corrupt().forEach(label -> lines.add(Message.of("backups.said.from-corrupt", label)));
    if (!backups.unlogged().isEmpty()) {
      lines.add(Message.of("backups.unlogged", String.join(", ", backups.unlogged())));
    }
    backups.copies().forEach(node -> lines.add(Message.of("backups.copy", node)));
    backups
        .replaced()
        .forEach(directory -> lines.add(Message.of("backups.said.replaced", directory)));
    return lines;
  }

  /// Says why a time is no recovery target, and offers the nearest ones, or asks which of its
  /// occurrences is meant.
  public static Message unreachable(Backups backups, Instant target) {
    List<Backups.Span> periods = backups.periodsWith(target);
    var lines = new ArrayList<Message>();
    if (periods.size() > 1 && backups.baseBackupFor(target).isPresent()) {
      lines.add(Message.of("backups.ambiguous", time(target)));
      for (Backups.Span period : periods) {
        lines.add(Message.of("backups.occurrence", time(target), lines.size(), time(period.to())));
      }
    } else {
      lines.add(Message.of("backups.unreachable", time(target)));
      List<Backups.Span> spans = backups.recoveryRanges();
      spans.reversed().stream()
          .map(Backups.Span::to)
          .filter(target::isAfter)
          .findFirst()
          .ifPresent(before -> lines.add(Message.of("backups.nearest.before", time(before))));
      spans.stream()
          .map(Backups.Span::from)
          .filter(target::isBefore)
          .findFirst()
          .ifPresent(after -> lines.add(Message.of("backups.nearest.after", time(after))));
    }
    return lines.stream()
        .reduce((first, second) -> Message.of("cluster.now.but", first, second))
        .orElseThrow();
  }

  /// A one-line summary of a backup.
  public static Message row(Backups backups, Backups.Backup backup) {
    return Message.of(
        backup.full() ? "backups.row.full" : "backups.row.changes",
        time(backup.ended()),
        age(backups, backup.ended()),
        backup.bytes() / 1e6,
        backup.stored() / 1e6,
        backup.label());
  }

  /// Formats a time in the local time zone, in a form that the user can enter as a recovery target.
  public static String time(Instant time) {
    return TIME.format(time.atZone(ZoneId.systemDefault()));
  }

  static Message cause(Backups.Gap gap) {
    return Message.of("backups.gap." + gap.cause());
  }

  static Message age(Backups backups, Instant time) {
    Duration age = Duration.between(time, backups.now().orElseThrow());
    if (age.toHours() >= 48) {
      return Message.of("backups.age.days", age.toDays());
    }
    return age.toHours() > 0
        ? Message.of("backups.age.hours", age.toHours())
        : Message.of("backups.age.minutes", Math.max(0, age.toMinutes()));
  }

  /// Describes what is corrupt in a restored copy, and what using that copy means.
  public static Message corruption(CorruptCopy copy) {
    return Message.of("backups.corrupt-copy", copy.findings());
  }
}
