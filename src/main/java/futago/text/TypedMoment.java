package futago.text;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A moment as people type it: `2026-12-24 10:15`, with slashes or as `2026年12月24日 10時15分`, with
/// seconds or a zone, or today's time alone.
public final class TypedMoment {
  private static final Pattern FORM =
      Pattern.compile(
          "(?:(\\d{4})[-/.年](\\d\\d?)[-/.月](\\d\\d?)[日T ]"
              + " *)?(\\d\\d?)[:時](\\d\\d?)(?:[:分](\\d\\d?)(?:\\.\\d+)?秒?|分)?"
              + " *(Z|UTC|JST|[-+]\\d\\d(?::?\\d\\d)?)?");

  private TypedMoment() {}

  /// What is meant; empty if that is no moment, or two, as when the clocks are put back.
  ///
  /// @param now tells the day and the zone where none is typed
  public static Optional<ZonedDateTime> read(String typed, ZonedDateTime now) {
    var plain = new StringBuilder();
    typed.chars().forEach(each -> plain.append(Plain.of((char) each)));
    Matcher parts = FORM.matcher(plain.toString().strip());
    if (!parts.matches()) {
      return Optional.empty();
    }
    try {
      ZoneId zone =
          parts.group(7) == null ? now.getZone() : ZoneId.of(parts.group(7), ZoneId.SHORT_IDS);
      LocalDate day =
          parts.group(1) == null
              ? now.withZoneSameInstant(zone).toLocalDate()
              : LocalDate.of(number(parts, 1), number(parts, 2), number(parts, 3));
      LocalDateTime time = day.atTime(number(parts, 4), number(parts, 5), number(parts, 6));
      return zone.getRules().getValidOffsets(time).size() == 1
          ? Optional.of(time.atZone(zone))
          : Optional.empty();
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  private static int number(Matcher parts, int group) {
    return parts.group(group) == null ? 0 : Integer.parseInt(parts.group(group));
  }
}
