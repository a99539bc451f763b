package futago.ui.talk;

import futago.slide.Gist;
import futago.slide.Slide;
import futago.text.Message;
import futago.text.Texts;
import futago.ui.slide.Layer;
import futago.ui.talk.TalkPage.Build;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The few lines of a slide's commands or output that the back row can read.
///
/// @param marked the index of the line that matters
/// @param omitted the number of lines that did not fit
record Excerpt(List<String> lines, OptionalInt marked, int omitted) {
  static final int MOST_LINES = 6;
  private static final int MOST_COMMANDS = 3;
  private static final int LONGEST_LINE = 150;

  /// A row of a wrapped line. A Pacemaker constraint breaks before its score, as in its file. An
  /// option stays with its value, and the last row can be longer.
  private static final Pattern ROW =
      Pattern.compile(".{1,46} (?=inf:|Mandatory:|# )|.{1,45}$|.{1,40}(?<! -\\w) |.{40}");

  /// Which lines a chapter shows.
  ///
  /// @param steps the steps whose commands are searched
  private record Rule(String steps, String commands, String output, String marked) {}

  private static Rule ruleOf(Layer layer) {
    return switch (layer) {
      case HOSTS, MEMBERSHIP ->
          new Rule(
              "(messaging|heartbeat)\\.start",
              "^systemctl restart|^service ",
              "(?i)(nodes|resource.*) configured|Online:|No resources",
              "Online:");
      case DRBD ->
          new Rule(
              "drbd\\.(start|initial-sync)",
              "^drbdadm (create-md|up|primary)",
              "^version|cs:|role:|disk:",
              "UpToDate/UpToDate|peer-disk:UpToDate");
      case POSTGRESQL ->
          new Rule(
              "postgresql\\.initdb",
              "/initdb ",
              "checksums|^creating (subdir|config)|^syncing|^Success|PG_VERSION",
              "^Success|PG_VERSION");
      case PACEMAKER ->
          new Rule(
              "pacemaker\\.(slides-)?configuration",
              "^(group|colocation|order) |group add|constraint (colocation|order)",
              "Online:|Promoted:|Masters:|^(filesystem|ipaddr|pgsql) ",
              "^pgsql ");
    };
  }

  /// Returns the key commands of a slide, from its steps.
  static Excerpt ofCommands(Build slide, List<Slide> steps, Texts texts) {
    Rule rule = ruleOf(slide.layer());
    List<Gist.Part> parts =
        steps.stream()
            .filter(step ->
                slide.chapter()
                    ? step.id().value().matches(rule.steps())
                    : step.id().equals(slide.shown()))
            .flatMap(step -> Gist.of(step, texts).parts().stream())
            .toList();
    boolean isMixed = parts.stream().map(Gist.Part::badges).distinct().count() > 1;
    List<String> lines =
        parts.stream()
            .flatMap(part ->
                commands(slide, part).map(line -> isMixed ? placed(line, part, texts) : line))
            .distinct()
            .toList();
    List<String> shown = lines.stream().limit(MOST_COMMANDS).toList();
    return new Excerpt(shown, OptionalInt.empty(), lines.size() - shown.size());
  }

  private static Stream<String> commands(Build slide, Gist.Part part) {
    // Only the clipboard text has a file's continuation lines.
    Function<Gist.Point, String> text =
        slide.chapter() && slide.layer() == Layer.PACEMAKER
            ? Gist.Point::clipboardText
            : Gist.Point::text;
    Predicate<String> isKey = Pattern.compile(ruleOf(slide.layer()).commands()).asPredicate();
    return tidy(part.points().stream().map(text).flatMap(each -> each.replace("\\\n", " ").lines()))
        .filter(line -> !slide.chapter() || isKey.test(line));
  }

  /// Names the node of a command that must not run on both.
  private static String placed(String command, Gist.Part part, Texts texts) {
    return part.badges().size() == 1
        ? command
            + " # "
            + texts.format(Message.of("talk.only-on", part.badges().getFirst().node()))
        : command;
  }

  /// Returns the output lines that matter. If none is recognized, it returns the last ones.
  static Excerpt ofOutput(Layer layer, List<String> output) {
    Rule rule = ruleOf(layer);
    List<String> all = tidy(output.stream()).toList();
    Predicate<String> matters = Pattern.compile(rule.marked()).asPredicate();
    List<String> wanted =
        all.stream().anyMatch(matters)
            ? all.stream().filter(Pattern.compile(rule.output()).asPredicate()).toList()
            : all;
    List<String> shown = wanted.subList(Math.max(0, wanted.size() - MOST_LINES), wanted.size());
    return new Excerpt(
        shown,
        IntStream.range(0, shown.size()).filter(i -> matters.test(shown.get(i))).findFirst(),
        0);
  }

  /// Breaks a long line, at spaces if possible, and indents its continuations.
  static String wrapped(String line) {
    return ROW.matcher(line)
        .results()
        .map(row -> row.group().strip())
        .collect(Collectors.joining("\n  "));
  }

  private static Stream<String> tidy(Stream<String> lines) {
    return lines
        .map(line -> line.strip().replaceFirst("^\\* ", "").replaceAll("\\s+", " "))
        // The rest of that sentence announces a command that the slide does not show.
        .map(line -> line.startsWith("Success.") ? "Success." : line)
        .filter(line -> !line.isEmpty())
        .map(
            line -> line.length() > LONGEST_LINE ? line.substring(0, LONGEST_LINE) + " ..." : line);
  }
}
