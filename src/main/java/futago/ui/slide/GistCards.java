package futago.ui.slide;

import futago.slide.Gist;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.List;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Renders a slide's summary as cards. Shorter content gets a larger font.
record GistCards(SyntaxHighlighter spans, Language language) {
  /// @param columns the characters per row in the smallest window
  /// @param rows the maximum number of rows that leaves space for the step's rationale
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
    return gist.parts().stream().map(part -> Widgets.styled(card(part), "gist", size)).toList();
  }

  private static int rows(Gist gist, int columns) {
    return gist.points()
        .flatMap(point -> point.text().lines())
        .mapToInt(line -> Math.ceilDiv(line.length(), columns))
        .sum();
  }

  /// Creates a card. A bar marks the lines under each caption, to show where a condition ends.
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
          Widgets.styled(group, "gist-group")
              .getChildren()
              .add(Widgets.wrappingLabel(caption, "block-caption"));
        }
      }
      group.getChildren().add(CodeBlock.code(spans.of(point.text())));
      point.warning().map(GistCards::warning).ifPresent(group.getChildren()::add);
    }
    return BlockCard.of(part.badges(), all, part::clipboardText, language);
  }

  private static Region warning(String message) {
    return Widgets.styled(
        Widgets.row(6, Icon.WARNING.of(14), Widgets.growWidth(Widgets.wrappingLabel(message))),
        "gist-warning");
  }
}
