package futago.slide;

import futago.slide.Gist.Point;
import futago.slide.GistRules.Kind;
import futago.text.Message;
import futago.text.Texts;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Extracts the highlights from the lines of a slide. For conditional actions, it omits the test
/// command but always keeps the description of the condition.
///
/// @param waits whether waits can be highlighted too
record GistPoints(GistRules rules, Texts texts, boolean waits) {
  private static final Pattern WORD_WITH_APOSTROPHES =
      Pattern.compile("(?m)(?<=-c )'([^'\"$`\\\\!\n]*+(?:'\\\\''[^'\"$`\\\\!\n]*+)++)'$");

  private static final String BETWEEN = " · ";

  List<Point> of(List<SlideLine> lines) {
    return points(lines, List.of()).toList();
  }

  /// Returns the highlights of these lines.
  ///
  /// @param captions the captions that apply to all of the lines
  private Stream<Point> points(List<SlideLine> lines, List<String> captions) {
    return lines.stream().flatMap(line -> points(line, captions));
  }

  private Stream<Point> points(SlideLine line, List<String> captions) {
    return switch (line) {
      case SlideLine.Command command -> command(command, captions);
      case SlideLine.FileText file ->
          file(
              file.path(),
              file.text(),
              captions,
              format("slide.gist.file", file.path(), file.owner(), file.mode()));
      case SlideLine.Change change ->
          change.places().stream()
              .flatMap(place ->
                  file(
                      change.path(),
                      place.text(),
                      captions,
                      format("slide.gist.change", change.path())))
              .distinct();
      case SlideLine.Wait wait ->
          waits
              ? command(wait.poll(), and(captions, format("slide.gist.wait", wait.what())))
              : Stream.empty();
      case SlideLine.Condition only -> {
        List<String> when = and(captions, format("slide.gist.only-if", only.condition()));
        yield rules.has(Kind.SAMPLES)
            ? points(only.then(), and(when, format("slide.gist.sample"))).limit(1)
            : points(only.then(), when);
      }
    };
  }

  private Stream<Point> command(SlideLine.Command command, List<String> captions) {
    String text =
        cut(command.brief().map(SlideLine.Brief::text).orElse(command.text()), rules::shown);
    List<String> all =
        command.user().equals("root")
            ? captions
            : and(captions, format("slide.gist.user", command.user()));
    Optional<String> warning =
        Optional.of(format("slide.gist.destroys")).filter(_ -> rules.destroys(text));
    Optional<String> note = command.brief().map(SlideLine.Brief::note);
    String comments =
        Stream.of(all.stream(), warning.stream(), note.stream())
            .flatMap(Function.identity())
            .map(GistPoints::comment)
            .collect(Collectors.joining());
    // Comment out a destructive command, so that pasting it into a terminal does not run it.
    String copied = warning.isPresent() ? comment(text) : text;
    return point(all, warning, note, text, comments + copied);
  }

  private Stream<Point> file(String path, String content, List<String> captions, String which) {
    if (rules.shown(path).isEmpty()) {
      return Stream.empty();
    }
    List<String> all = and(captions, which);
    return point(
        rules.has(Kind.QUOTES) ? and(all, format("slide.gist.excerpt")) : all,
        Optional.empty(),
        Optional.empty(),
        cut(content, rules::quoted),
        comment(String.join("\n", all)) + content);
  }

  private static Stream<Point> point(
      List<String> captions,
      Optional<String> warning,
      Optional<String> note,
      String text,
      String copied) {
    return text.isEmpty()
        ? Stream.empty()
        : Stream.of(
            new Point(
                String.join(BETWEEN, captions),
                warning,
                note,
                readable(text),
                copied.stripTrailing()));
  }

  private String cut(String text, Function<String, Optional<String>> kept) {
    return text.lines()
        .flatMap(line -> kept.apply(line).stream())
        .limit(rules.has(Kind.SAMPLES) ? 1 : Long.MAX_VALUE)
        .collect(Collectors.joining("\n"));
  }

  /// Rewrites a single-quoted word that contains apostrophes, such as an SQL statement, with double
  /// quotes if that means the same.
  private static String readable(String text) {
    return WORD_WITH_APOSTROPHES
        .matcher(text)
        .replaceAll(
            word -> Matcher.quoteReplacement('"' + word.group(1).replace("'\\''", "'") + '"'));
  }

  private static String comment(String text) {
    return text.lines().map(line -> "# " + line + "\n").collect(Collectors.joining());
  }

  private static List<String> and(List<String> captions, String more) {
    return Stream.concat(captions.stream(), Stream.of(more)).toList();
  }

  private String format(String key, Object... arguments) {
    return texts.format(Message.of(key, arguments));
  }
}
