package futago.simulator.shell;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import futago.simulator.machine.NotModelledException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Formats the output of `printf`. Only `%s`, `%b` and escapes are modeled.
final class Printf {
  private static final Pattern DIRECTIVE = Pattern.compile("%(.?)", Pattern.DOTALL);
  private static final Pattern ESCAPE = Pattern.compile("\\\\([abfnrtv\\\\]|[0-7]{1,3})");
  private static final Pattern ECHO_ESCAPE = Pattern.compile("\\\\([abcfnrtv\\\\]|0[0-7]{0,3})");

  private Printf() {}

  /// Applies a format to its arguments. The format is reused while arguments remain.
  static String text(List<String> words) {
    // Work on bytes, because an octal escape is one byte and a character can need several.
    String format = bytes(words.getFirst(), ESCAPE);
    var arguments = new ArrayDeque<>(words.subList(1, words.size()));
    var text = new StringBuilder();
    int left;
    do {
      left = arguments.size();
      text.append(
          DIRECTIVE
              .matcher(format)
              .replaceAll(found ->
                  Matcher.quoteReplacement(
                      switch (found.group(1)) {
                        case "%" -> "%";
                        case "s" -> arguments.isEmpty() ? "" : bytes(arguments.poll());
                        case "b" -> arguments.isEmpty() ? "" : bytes(arguments.poll(), ECHO_ESCAPE);
                        default -> throw new NotModelledException("printf " + words);
                      })));
    } while (!arguments.isEmpty() && arguments.size() < left);
    return new String(text.toString().getBytes(ISO_8859_1), UTF_8);
  }

  /// Expands backslash escapes as `echo` does.
  static String echo(String text) {
    return new String(bytes(text, ECHO_ESCAPE).getBytes(ISO_8859_1), UTF_8);
  }

  private static String bytes(String text) {
    return new String(text.getBytes(UTF_8), ISO_8859_1);
  }

  /// Expands backslash escapes and returns one character per byte.
  private static String bytes(String text, Pattern escape) {
    return escape
        .matcher(bytes(text))
        .replaceAll(found -> {
          String name = found.group(1);
          if (name.equals("c")) {
            throw new NotModelledException(found.group());
          }
          int letter = "abfnrtv\\".indexOf(name);
          char meaning =
              letter < 0
                  ? (char) (Integer.parseInt(name, 8) & 0xff)
                  : "\007\b\f\n\r\t\013\\".charAt(letter);
          return Matcher.quoteReplacement(String.valueOf(meaning));
        });
  }
}
