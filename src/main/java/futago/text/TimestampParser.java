package futago.text;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses a timestamp that a user typed, such as `2026-12-24 10:15` or `2026年12月24日 10時15分`.
/// Slashes, seconds, fractional seconds and a time zone are accepted. A time without a date means
/// today. A suffix such as `#2` selects one [#occurrence].
public final class TimestampParser {
  /// Formats the date and time, with fractional seconds only if they are not zero.
  public static final DateTimeFormatter EXACT =
      new DateTimeFormatterBuilder()
          .appendPattern("uuuu-MM-dd HH:mm:ss")
          .appendFraction(ChronoField.MICRO_OF_SECOND, 0, 6, true)
          .toFormatter(Locale.ROOT);

  private static final Pattern FORM =
      Pattern.compile(
          "(?:(?<year>\\d{4})[-/.年](?<month>\\d\\d?)[-/.月](?<day>\\d\\d?)[日T ] *)?"
              + "(?<hour>\\d\\d?)[:時](?<minute>\\d\\d?)"
              + "(?:[:分](?<second>\\d\\d?)(?:[.,](?<fraction>\\d{1,9}))?秒?|分)?"
              + " *(?<zone>[-+]\\d\\d?(?::?\\d\\d)?|[A-Za-z][\\w/+:-]*)?(?: *#[1-9])?");
  private static final Pattern OCCURRENCE = Pattern.compile("[#＃](\\p{Nd})[\\s\\h]*$");

  private TimestampParser() {}

  /// Parses a timestamp. Returns empty if it is invalid or ambiguous, as at the end of daylight
  /// saving time.
  ///
  /// @param now supplies the date and the zone if the input has none
  public static Optional<ZonedDateTime> read(String typed, ZonedDateTime now) {
    Matcher parts = parts(typed);
    if (!parts.matches()) {
      return Optional.empty();
    }
    Optional<ZoneId> zone =
        parts.group("zone") == null ? Optional.of(now.getZone()) : zone(parts.group("zone"));
    return zone.flatMap(each -> time(parts, now.withZoneSameInstant(each)));
  }

  /// Returns which occurrence is meant of a time that a clock has shown more than once, or 0.
  public static int occurrence(String typed) {
    Matcher suffix = OCCURRENCE.matcher(typed);
    return suffix.find() ? Integer.parseInt(suffix.group(1)) : 0;
  }

  /// Returns the reason why {@link #read} rejects the input.
  public static Message problem(String typed) {
    Matcher parts = parts(typed);
    if (parts.matches() && parts.group("zone") != null && zone(parts.group("zone")).isEmpty()) {
      return Message.of("backups.moment.zone", parts.group("zone"));
    }
    return Message.of("backups.moment", typed);
  }

  /// Formats a time like `2026-12-24 10:15:00 +09:00 (2026-12-24 01:15:00 UTC)`.
  public static String localAndUtc(Instant time, ZoneId zone) {
    ZonedDateTime local = time.atZone(zone);
    String utc = EXACT.format(time.atZone(ZoneOffset.UTC)) + " UTC";
    return local.getOffset().equals(ZoneOffset.UTC)
        ? utc
        : "%s %s (%s)".formatted(EXACT.format(local), local.getOffset(), utc);
  }

  private static Matcher parts(String typed) {
    var plain = new StringBuilder();
    typed.chars().forEach(each -> plain.append(AsciiNormalizer.of((char) each)));
    return FORM.matcher(plain.toString().strip());
  }

  /// Parses a time zone. Most abbreviations are rejected: CST and IST each name several zones, and
  /// people disagree on whether CET follows daylight saving time. `UTC+9` is rejected too, because
  /// PostgreSQL inverts its sign.
  private static Optional<ZoneId> zone(String name) {
    try {
      return switch (name.toUpperCase(Locale.ROOT)) {
        case "Z", "UTC", "GMT" -> Optional.of(ZoneOffset.UTC);
        case "JST" -> Optional.of(ZoneOffset.ofHours(9));
        case String offset when offset.matches("[-+].*") ->
            Optional.of(ZoneOffset.of(offset.replaceFirst("^(.)(\\d:)", "$10$2")));
        default ->
            ZoneId.getAvailableZoneIds().stream()
                .filter(id -> id.contains("/") && id.equalsIgnoreCase(name))
                .findFirst()
                .map(ZoneId::of);
      };
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  private static Optional<ZonedDateTime> time(Matcher parts, ZonedDateTime now) {
    String fraction = Optional.ofNullable(parts.group("fraction")).orElse("");
    // PostgreSQL has microsecond precision.
    int nanoseconds = Integer.parseInt((fraction + "000000").substring(0, 6)) * 1000;
    try {
      LocalDate day =
          parts.group("year") == null
              ? now.toLocalDate()
              : LocalDate.of(number(parts, "year"), number(parts, "month"), number(parts, "day"));
      LocalDateTime time =
          day.atTime(
              number(parts, "hour"), number(parts, "minute"), number(parts, "second"), nanoseconds);
      return now.getZone().getRules().getValidOffsets(time).size() == 1
          ? Optional.of(time.atZone(now.getZone()))
          : Optional.empty();
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  private static int number(Matcher parts, String group) {
    return parts.group(group) == null ? 0 : Integer.parseInt(parts.group(group));
  }
}
