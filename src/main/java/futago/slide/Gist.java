package futago.slide;

import futago.text.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The highlights of a slide: the few commands or file lines that are displayed in large type. They
/// are extracted from the slide's own lines by the rules in `installer-resources/ui/gist.txt`.
///
/// @param parts the parts, in execution order
/// @param hidden the number of lines of commands, files and edits that the highlights do not show
///   verbatim
public record Gist(List<Part> parts, int hidden) {
  /// The highlights that apply to the same nodes.
  public record Part(List<Badge> badges, List<Point> points) {
    /// Returns the text for the clipboard: commands as displayed, files in full, and captions and
    /// warnings as comments.
    public String clipboardText() {
      return points.stream().map(Point::clipboardText).collect(Collectors.joining("\n"));
    }
  }

  /// One highlight: commands, or lines of a file.
  ///
  /// @param caption the condition, user or file that it applies to; can be empty
  /// @param warning a warning, if the commands can destroy data
  /// @param note what else the full script does
  /// @param text the text to display in large type
  /// @param clipboardText the text for the clipboard
  public record Point(
      String caption,
      Optional<String> warning,
      Optional<String> note,
      String text,
      String clipboardText) {}

  /// Returns the highlights of a slide. The texts must be in the slide's language.
  public static Gist of(Slide slide, Texts texts) {
    return of(slide, GistRules.of(slide.id()), texts);
  }

  static Gist of(Slide slide, GistRules rules, Texts texts) {
    boolean chosen = rules.has(GistRules.Kind.SHOWS);
    List<Part> parts = parts(slide.work(), new GistPoints(rules, texts, chosen));
    List<NodeBlock> all =
        Stream.concat(slide.work().stream(), slide.verification().stream()).toList();
    if (parts.isEmpty()) {
      parts = parts(all, new GistPoints(rules, texts, true));
    }
    if (parts.isEmpty()) {
      parts = parts(all, new GistPoints(rules.choosingAll(), texts, true));
    }
    List<String> hidden =
        all.stream()
            .flatMap(block -> block.lines().stream())
            .flatMap(Gist::code)
            .flatMap(String::lines)
            .filter(line -> !line.isBlank())
            .collect(Collectors.toCollection(ArrayList::new));
    parts.stream()
        .flatMap(part -> part.points().stream())
        .flatMap(point -> point.text().lines())
        .forEach(hidden::remove);
    return new Gist(parts, hidden.size());
  }

  /// Returns the highlights of all parts.
  public Stream<Point> points() {
    return parts.stream().flatMap(part -> part.points().stream());
  }

  /// Builds the parts, and merges adjacent blocks that differ only in omitted lines.
  private static List<Part> parts(List<NodeBlock> blocks, GistPoints chooser) {
    var parts = new ArrayList<Part>();
    for (NodeBlock block : blocks) {
      List<Point> points = chooser.of(block.lines());
      if (points.isEmpty()) {
        continue;
      }
      List<Badge> badges = block.badges();
      if (!parts.isEmpty() && parts.getLast().badges().equals(badges)) {
        points = Stream.concat(parts.removeLast().points().stream(), points.stream()).toList();
      } else if (!parts.isEmpty() && parts.getLast().points().equals(points)) {
        badges =
            Stream.concat(parts.removeLast().badges().stream(), badges.stream())
                .distinct()
                .toList();
      }
      parts.add(new Part(badges, points));
    }
    return List.copyOf(parts);
  }

  private static Stream<String> code(SlideLine line) {
    return switch (line) {
      case SlideLine.Command command ->
          Stream.concat(Stream.of(command.text()), command.input().stream());
      case SlideLine.FileText file -> Stream.of(file.text());
      case SlideLine.Change change ->
          change.places().stream().flatMap(place -> Stream.of(place.where(), place.text()));
      case SlideLine.Wait wait -> code(wait.poll());
      case SlideLine.Condition only ->
          Stream.concat(code(only.test()), only.then().stream().flatMap(Gist::code));
    };
  }
}
