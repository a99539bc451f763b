package futago.ui.step;

import futago.slide.Gist;
import futago.ui.look.Icon;
import futago.ui.look.Language;
import futago.ui.look.Parts;
import java.util.List;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// What a slide is about, in cards: the less it is, the larger its letters.
record GistCards(CodeSpans spans, Language language) {
  /// @param columns how many letters of it a row has in the smallest window
  /// @param rows how many rows leave room for the reason
  private record Size(String style, int columns, int rows) {}

  private static final List<Size> SIZES =
      List.of(
          new Size("gist-huge", 46, 2),
          new Size("gist-large", 56, 4),
          new Size("gist-medium", 66, 7));

  List<Region> of(Gist gist) {
    String size =
        SIZES.stream()
            .filter(each -> rows(gist, each.columns()) <= each.rows())
            .map(Size::style)
            .findFirst()
            .orElse("gist-small");
    return gist.parts().stream().map(part -> Parts.called(card(part), "gist", size)).toList();
  }

  private static int rows(Gist gist, int columns) {
    return gist.points()
        .flatMap(point -> point.text().lines())
        .mapToInt(line -> Math.ceilDiv(line.length(), columns))
        .sum();
  }

  /// What stands under one caption is set off by a bar, so that it is clear where a condition ends.
  private Region card(Gist.Part part) {
    var all = new VBox(4);
    var group = new VBox();
    String caption = null;
    for (Gist.Point point : part.points()) {
      if (!point.caption().equals(caption)) {
        caption = point.caption();
        group = new VBox();
        all.getChildren().add(group);
        if (!caption.isEmpty()) {
          Parts.called(group, "gist-group")
              .getChildren()
              .add(Parts.words(caption, "block-caption"));
        }
      }
      group.getChildren().add(CodeBlock.code(spans.of(point.text())));
      point.warning().map(GistCards::warning).ifPresent(group.getChildren()::add);
    }
    return BlockCard.of(part.badges(), all, part::copied, language);
  }

  private static Region warning(String words) {
    return Parts.called(
        Parts.row(6, Icon.WARNING.of(14), Parts.wide(Parts.words(words))), "gist-warning");
  }
}
