package futago.report;

import futago.slide.Durations;
import futago.text.Message;
import futago.text.Texts;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.stream.Collectors;

/// Formats messages and times in the reader's language and time zone.
///
/// @param texts the language
/// @param zone the time zone
record ReportTexts(Texts texts, ZoneId zone) {
  private static final DateTimeFormatter DAY_AND_TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss");
  private static final DateTimeFormatter WITH_ZONE =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss xxx");

  String of(String key, Object... arguments) {
    return texts.format(Message.of(key, arguments));
  }

  String of(Message message) {
    return texts.format(message);
  }

  /// Joins sentences with a space, except in Japanese, which needs none after its full stop.
  String sentences(List<Message> messages) {
    String space = texts.locale().getLanguage().equals("ja") ? "" : " ";
    return messages.stream().map(this::of).collect(Collectors.joining(space));
  }

  /// Returns the text for a computed key, or the fallback if the key is unknown. A journal from a
  /// later version can contain steps that this version does not know.
  String orElse(String key, String otherwise) {
    return texts.has(key) ? of(key) : otherwise;
  }

  /// Formats a message, or returns the fallback if this version does not know its key.
  String orElse(Message message, String otherwise) {
    return texts.has(message.key()) ? of(message) : otherwise;
  }

  String time(Instant time) {
    return DAY_AND_TIME.format(time.atZone(zone));
  }

  String timeWithZone(Instant time) {
    return WITH_ZONE.format(time.atZone(zone));
  }

  String duration(Duration duration) {
    return Durations.format(duration, texts);
  }
}
