package futago.ui.theme;

import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/// Lines of a terminal that always fit. They shrink rather than wrap, down to a limit.
public final class Terminal extends StackPane {
  private final VBox rows;
  private List<Line> shown = List.of();

  /// One line.
  ///
  /// @param styles its style classes
  public record Line(String text, List<String> styles) {}

  /// @param smallestUnwrapped the scale below which a long line wraps instead
  public Terminal(double smallestUnwrapped) {
    rows =
        new VBox() {
          @Override
          protected double computeMinWidth(double height) {
            double room = Terminal.this.getWidth() - Terminal.this.getInsets().getLeft() * 2;
            return Math.min(computePrefWidth(-1) + 2, room / smallestUnwrapped);
          }
        };
    widthProperty().addListener((_, _, _) -> rows.requestLayout());
    getChildren().add(new ShrinkToFit(rows));
    Widgets.styled(this, "terminal").setMinSize(0, 0);
    setPrefSize(0, 0);
  }

  public void show(List<Line> lines) {
    if (!lines.equals(shown)) {
      shown = List.copyOf(lines);
      rows.getChildren().setAll(lines.stream().map(Terminal::row).toList());
    }
  }

  private static Region row(Line line) {
    Label row = Widgets.wrappingLabel(line.text().replace('\t', ' '), "log-row");
    row.getStyleClass().addAll(line.styles());
    row.setMaxWidth(Double.MAX_VALUE);
    return row;
  }
}
