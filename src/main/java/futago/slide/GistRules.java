package futago.slide;

import futago.engine.StepId;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The rules in `ui/gist.txt` that apply to one step.
record GistRules(List<Row> rows) {
  static final List<Row> ALL = read();

  /// The type of a rule. The file explains each one.
  enum Kind {
    SHOWS,
    SAMPLES,
    QUOTES,
    DROPS,
    WARNS,
    MARKS,
    FOLDS
  }

  record Row(Pattern steps, Kind kind, Pattern pattern) {}

  static GistRules of(StepId step) {
    return named(step.value());
  }

  /// Returns the rules for one of a step's pages, which count from 1.
  static GistRules of(StepId step, int page) {
    return named(step.value() + "/" + page);
  }

  private static GistRules named(String name) {
    return new GistRules(ALL.stream().filter(row -> row.steps().matcher(name).matches()).toList());
  }

  boolean matches(Kind kind, String line) {
    return patterns(kind).anyMatch(pattern -> pattern.matcher(line).find());
  }

  /// Returns only the warning rules, as a fallback for a step whose rules select nothing.
  GistRules choosingAll() {
    return new GistRules(rows.stream().filter(row -> row.kind() == Kind.WARNS).toList());
  }

  boolean has(Kind... kinds) {
    return patterns(kinds).findAny().isPresent();
  }

  /// Returns the part of a command line or file path to highlight.
  Optional<String> shown(String line) {
    String plain = line;
    for (Pattern dropped : patterns(Kind.DROPS).toList()) {
      plain = dropped.matcher(plain).replaceAll("");
    }
    return part(plain, Kind.SHOWS, Kind.SAMPLES);
  }

  /// Returns the part of a file's line to highlight. Comments are never highlighted.
  Optional<String> quoted(String line) {
    return line.matches("\\s*(#|//).*") ? Optional.empty() : part(line, Kind.QUOTES);
  }

  boolean destroys(String command) {
    return matches(Kind.WARNS, command);
  }

  private Optional<String> part(String line, Kind... kinds) {
    Stream<String> found =
        has(kinds)
            ? patterns(kinds).flatMap(each -> each.matcher(line).results()).map(MatchResult::group)
            : Stream.of(line);
    return found.map(String::stripTrailing).filter(each -> !each.isEmpty()).findFirst();
  }

  private Stream<Pattern> patterns(Kind... kinds) {
    return rows.stream().filter(row -> List.of(kinds).contains(row.kind())).map(Row::pattern);
  }

  private static List<Row> read() {
    try (InputStream in = GistRules.class.getResourceAsStream("/ui/gist.txt")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .map(line -> line.split(" +", 3))
          .map(row ->
              new Row(
                  Pattern.compile(row[0]),
                  Kind.valueOf(row[1].toUpperCase(Locale.ROOT)),
                  Pattern.compile(row[2])))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
