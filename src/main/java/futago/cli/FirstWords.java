package futago.cli;

import futago.cli.context.CliContext;
import futago.cli.progress.Style;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// What has to be known of a command line before picocli reads it: the language and the colours of
/// its help and its complaints, the debug log, and whether picocli is wanted at all.
///
/// @param words the command line
record FirstWords(List<String> words) {
  static final String LANGUAGE = "--lang";
  static final String NO_COLOUR = "--no-color";
  static final String DEBUG = "--debug";

  /// No command has such a name.
  private static final Pattern FILE = Pattern.compile("(?i).+\\.(json|futago)");

  /// The language that is asked for.
  Optional<String> language() {
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i);
      if (word.startsWith(LANGUAGE + "=")) {
        return Optional.of(word.substring(LANGUAGE.length() + 1));
      }
      if (word.equals(LANGUAGE) && i + 1 < words.size()) {
        return Optional.of(words.get(i + 1));
      }
    }
    return Optional.empty();
  }

  /// Whether `--debug` is given. After `--` it belongs to another program, as in `lab exec`.
  boolean debug() {
    return words.stream().takeWhile(word -> !word.equals("--")).anyMatch(DEBUG::equals);
  }

  Style style(CliContext context) {
    boolean wanted =
        context.screen().isPresent()
            && !words.contains(NO_COLOUR)
            && context.environment().getOrDefault("NO_COLOR", "").isEmpty()
            && !context.isDumb();
    return wanted ? Style.COLOURED : Style.PLAIN;
  }

  /// The cluster's file that a double click names: with no word beside it but the global options.
  Optional<String> file() {
    List<String> left = withoutThese();
    return left.size() == 1 && FILE.matcher(left.getFirst()).matches()
        ? Optional.of(left.getFirst())
        : Optional.empty();
  }

  /// The word in the place of a command's name.
  Optional<String> command() {
    return withoutThese().stream().findFirst();
  }

  private List<String> withoutThese() {
    var left = new ArrayList<>(words);
    int language = left.indexOf(LANGUAGE);
    if (language >= 0 && language + 1 < left.size()) {
      left.subList(language, language + 2).clear();
    }
    left.removeIf(
        word -> word.equals(NO_COLOUR) || word.equals(DEBUG) || word.startsWith(LANGUAGE + "="));
    return left;
  }
}
