package futago.ui.diagram;

import futago.cluster.model.Tone;
import futago.ui.theme.Widgets;
import javafx.geometry.Point2D;
import javafx.scene.Group;
import javafx.scene.shape.Line;
import javafx.scene.shape.Polygon;

/// A thick line, with or without a head at its end, in the color of its tone.
final class Arrow extends Group {
  private static final double HEAD = 20;

  private final Line line = Widgets.styled(new Line(), "arrow-line");
  private final Polygon head = Widgets.styled(new Polygon(), "arrow-head");

  Arrow(String... names) {
    getChildren().addAll(line, head);
    Widgets.styled(this, names);
  }

  void draw(Point2D from, Point2D to, boolean hasHead) {
    Point2D along = to.subtract(from).normalize().multiply(HEAD);
    Point2D base = hasHead ? to.subtract(along) : to;
    Point2D across = new Point2D(-along.getY(), along.getX()).multiply(0.65);
    Widgets.draw(line, from.getX(), from.getY(), base.getX(), base.getY());
    head.setVisible(hasHead);
    head.getPoints()
        .setAll(
            to.getX(),
            to.getY(),
            base.getX() + across.getX(),
            base.getY() + across.getY(),
            base.getX() - across.getX(),
            base.getY() - across.getY());
  }

  /// Sets the color, and whether the line is dashed.
  void style(Tone tone, boolean interrupted) {
    Canvas.setTone(this, tone);
    Widgets.toggleStyle(this, "interrupted", interrupted);
  }
}
