package futago.cli.ask;

import futago.text.AsciiNormalizer;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;

/// Parses a positive duration such as `100ms`, `90 s`, `5min`, `1.5h` or `1h30m`.
public final class TimeSpan implements ITypeConverter<Duration> {
  private static final Pattern PART = Pattern.compile("\\G([0-9]+(?:\\.[0-9]+)?) *([a-z]+) *");
  private static final Duration LONGEST = Duration.ofDays(366);

  /// The units, by a pattern for their names.
  private static final Map<String, Duration> UNITS =
      Map.of(
          "ms|msecs?|milliseconds?", Duration.ofMillis(1),
          "s|secs?|seconds?", Duration.ofSeconds(1),
          "m|mins?|minutes?", Duration.ofMinutes(1),
          "h|hrs?|hours?", Duration.ofHours(1),
          "d|days?", Duration.ofDays(1));

  /// Thrown if a value is no duration, or is out of range.
  public static final class InvalidException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    InvalidException(String value) {
      super(value);
    }
  }

  /// Parses a duration, and also accepts zero, with or without a unit.
  public static final class OrNone implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String value) {
      return normalized(value).equals("0")
          ? Duration.ZERO
          : parse(value).orElseThrow(() -> new InvalidException(value));
    }
  }

  @Override
  public Duration convert(String value) {
    return parse(value).filter(Duration::isPositive).orElseThrow(() -> new InvalidException(value));
  }

  private static String normalized(String value) {
    return AsciiNormalizer.text(value).toLowerCase(Locale.ROOT);
  }

  private static Optional<Duration> parse(String value) {
    String text = normalized(value);
    BigDecimal millis = BigDecimal.ZERO;
    int end = 0;
    for (Matcher part = PART.matcher(text); part.find(); end = part.end()) {
      Optional<Duration> unit = unit(part.group(2));
      if (unit.isEmpty()) {
        return Optional.empty();
      }
      millis =
          millis.add(new BigDecimal(part.group(1)).multiply(new BigDecimal(unit.get().toMillis())));
    }
    boolean isComplete = end > 0 && end == text.length();
    return isComplete && millis.compareTo(new BigDecimal(LONGEST.toMillis())) <= 0
        ? Optional.of(Duration.ofMillis(millis.longValue()))
        : Optional.empty();
  }

  private static Optional<Duration> unit(String name) {
    return UNITS.entrySet().stream()
        .filter(unit -> name.matches(unit.getKey()))
        .map(Map.Entry::getValue)
        .findFirst();
  }
}
