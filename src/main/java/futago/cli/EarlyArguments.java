package futago.cli;

import futago.cli.context.CliContext;
import futago.cli.progress.Style;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Pre-parses the arguments for what is needed before picocli runs: the language and colors for
/// help and usage errors, the debug log, and whether picocli is needed at all.
///
/// @param arguments the command-line arguments
record EarlyArguments(List<String> arguments) {
  static final String LANGUAGE = "--lang";
  static final String NO_COLOR = "--no-color";
  static final String DEBUG = "--debug";

  /// Matches a cluster file name. No command name matches this pattern.
  private static final Pattern FILE = Pattern.compile("(?i).+\\.(json|futago)");

  /// The value of `--lang`, if given.
  Optional<String> language() {
    for (int i = 0; i < arguments.size(); i++) {
      String word = arguments.get(i);
      if (word.startsWith(LANGUAGE + "=")) {
        return Optional.of(word.substring(LANGUAGE.length() + 1));
      }
      if (word.equals(LANGUAGE) && i + 1 < arguments.size()) {
        return Optional.of(arguments.get(i + 1));
      }
    }
    return Optional.empty();
  }

  /// Whether `--debug` is given. After `--` it belongs to another program, as in `lab exec`.
  boolean debug() {
    return arguments.stream().takeWhile(word -> !word.equals("--")).anyMatch(DEBUG::equals);
  }

  Style style(CliContext context) {
    boolean wanted =
        context.screen().isPresent()
            && !arguments.contains(NO_COLOR)
            && context.environment().getOrDefault("NO_COLOR", "").isEmpty()
            && !context.isDumb();
    return wanted ? Style.COLORED : Style.PLAIN;
  }

  /// The cluster file, if it is the only argument apart from global options, as after a double
  /// click.
  Optional<String> file() {
    List<String> left = withoutGlobalOptions();
    return left.size() == 1 && FILE.matcher(left.getFirst()).matches()
        ? Optional.of(left.getFirst())
        : Optional.empty();
  }

  /// The first argument that is not a global option, normally the command name.
  Optional<String> command() {
    return withoutGlobalOptions().stream().findFirst();
  }

  private List<String> withoutGlobalOptions() {
    var left = new ArrayList<>(arguments);
    int language = left.indexOf(LANGUAGE);
    if (language >= 0 && language + 1 < left.size()) {
      left.subList(language, language + 2).clear();
    }
    left.removeIf(
        word -> word.equals(NO_COLOR) || word.equals(DEBUG) || word.startsWith(LANGUAGE + "="));
    return left;
  }
}
