package futago.ui.slide;

import futago.ui.theme.Scaled;
import futago.ui.theme.Widgets;
import javafx.geometry.Point2D;
import javafx.scene.control.Label;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.shape.Line;
import javafx.scene.shape.Polygon;
import javafx.scene.text.TextAlignment;

/// A drawing of boxes and arrows with a fixed size, in the colors of the theme.
public final class Drawing {
  private static final double ARROW_HEAD = 14;

  private final Pane pane = Widgets.styled(new Pane(), "drawing");
  private final double width;
  private final double height;

  public Drawing(double width, double height) {
    this.width = width;
    this.height = height;
    pane.setMinSize(width, height);
    pane.setMaxSize(width, height);
  }

  /// Adds a box with centered text.
  public Label box(
      double x, double y, double boxWidth, double boxHeight, String text, String... names) {
    Label box = Widgets.styled(Widgets.label(text, "drawn"), names);
    box.setWrapText(true);
    box.setTextAlignment(TextAlignment.CENTER);
    box.setMinSize(boxWidth, boxHeight);
    box.setMaxSize(boxWidth, boxHeight);
    box.relocate(x, y);
    pane.getChildren().add(box);
    return box;
  }

  public void line(double fromX, double fromY, double toX, double toY) {
    pane.getChildren().add(Widgets.styled(new Line(fromX, fromY, toX, toY), "drawn-line"));
  }

  public void arrow(double fromX, double fromY, double toX, double toY) {
    Point2D along = new Point2D(toX - fromX, toY - fromY).normalize().multiply(ARROW_HEAD);
    double baseX = toX - along.getX();
    double baseY = toY - along.getY();
    double sideX = -along.getY() / 1.6;
    double sideY = along.getX() / 1.6;
    line(fromX, fromY, baseX, baseY);
    pane.getChildren()
        .add(
            Widgets.styled(
                new Polygon(toX, toY, baseX + sideX, baseY + sideY, baseX - sideX, baseY - sideY),
                "drawn-head"));
  }

  /// Returns the drawing, centered and scaled to the available space.
  public Region scaled() {
    return new Scaled(
        new StackPane(pane), (across, down) -> Math.min(across / width, down / height));
  }
}
