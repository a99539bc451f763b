package futago.ui.settings;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Parses and formats fence agent options as one line: `lanplus=1 plug="my machine"`. A quote
/// within quotes is doubled.
final class FenceOptionsFormat {
  private static final Pattern WORD =
      Pattern.compile("([^\\s=]*)(?:=(?:\"((?:[^\"]|\"\")*)\"|(\\S*)))?");

  private FenceOptionsFormat() {}

  /// Parses a line. An option without a value gets an empty value, which spec validation rejects.
  static Map<String, String> read(String line) {
    var options = new LinkedHashMap<String, String>();
    WORD.matcher(line)
        .results()
        .filter(word -> !word.group().isEmpty())
        .forEach(word -> {
          String quoted = word.group(2);
          String plain = word.group(3) == null ? "" : word.group(3);
          options.put(word.group(1), quoted == null ? plain : quoted.replace("\"\"", "\""));
        });
    return options;
  }

  /// Formats options as one line.
  static String write(Map<String, String> options) {
    return options.entrySet().stream()
        .map(option -> option.getKey() + "=" + quoted(option.getValue()))
        .collect(Collectors.joining(" "));
  }

  private static String quoted(String value) {
    return value.startsWith("\"") || value.chars().anyMatch(Character::isWhitespace)
        ? "\"" + value.replace("\"", "\"\"") + "\""
        : value;
  }
}
