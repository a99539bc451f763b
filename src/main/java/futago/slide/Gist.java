package futago.slide;

import futago.text.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a slide is about: the few commands or lines of a file that stand large. They are cut from
/// the slide's own lines, as `installer-resources/ui/gist.txt` says.
///
/// @param parts in running order
/// @param hidden how many lines of commands, files and places in files are not among them word for
///   word
public record Gist(List<Part> parts, int hidden) {
  /// What is done on the same nodes.
  public record Part(List<Badge> badges, List<Point> points) {
    /// For the clipboard: commands as they are shown, files whole, and as comments what has to be
    /// known before.
    public String copied() {
      return points.stream().map(Point::copied).collect(Collectors.joining("\n"));
    }
  }

  /// Commands, or lines of a file.
  ///
  /// @param caption when, as whom, in which file; may be empty
  /// @param warning that it can destroy data
  /// @param note what the script that it stands for sees to besides
  /// @param text what stands large
  /// @param copied the same for the clipboard
  public record Point(
      String caption,
      Optional<String> warning,
      Optional<String> note,
      String text,
      String copied) {}

  /// The gist of a slide, in the slide's language.
  public static Gist of(Slide slide, Texts texts) {
    GistRules rules = GistRules.of(slide.id());
    boolean chosen = rules.has(GistRules.Kind.SHOWS);
    List<Part> parts = parts(slide.work(), new GistPoints(rules, texts, chosen));
    List<NodeBlock> all = Stream.concat(slide.work().stream(), slide.proof().stream()).toList();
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

  /// Of all parts.
  public Stream<Point> points() {
    return parts.stream().flatMap(part -> part.points().stream());
  }

  /// Blocks that only differed in what is left out become one.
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
      case SlideLine.Wait wait -> code(wait.look());
      case SlideLine.Condition only ->
          Stream.concat(code(only.test()), only.then().stream().flatMap(Gist::code));
    };
  }
}
