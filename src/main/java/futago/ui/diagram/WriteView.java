package futago.ui.diagram;

import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.ArrayList;
import java.util.List;
import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.KeyValue;
import javafx.animation.Timeline;
import javafx.geometry.Point2D;
import javafx.scene.shape.Circle;
import javafx.util.Duration;

/// Animates a write on its way from the clients to the active node's disk, and on to the mirror.
final class WriteView extends Canvas {
  private static final double LEG_MILLIS = 280;
  private static final double DISK_X = HOST_WIDTH - 36;

  private final List<Circle> dots = List.of(dot(), dot());
  private final List<Timeline> trips = List.of(new Timeline(), new Timeline());

  WriteView(Language language) {
    super(language);
    setMouseTransparent(true);
    getChildren().addAll(dots);
  }

  private static Circle dot() {
    Circle dot = Widgets.styled(new Circle(12), "write");
    dot.setVisible(false);
    return dot;
  }

  /// Does nothing while the previous write to that node is still on its way.
  void play(int host, boolean mirrored) {
    Timeline trip = trips.get(host);
    Circle dot = dots.get(host);
    if (trip.getStatus() == Animation.Status.RUNNING) {
      return;
    }
    var stops =
        new ArrayList<>(
            List.of(
                ClientView.writeStart(host),
                ClientView.writeEnd(host),
                new Point2D(side(host, DISK_X), DISK_CENTER)));
    if (mirrored) {
      stops.add(new Point2D(side(1 - host, DISK_X), DISK_CENTER));
    }
    trip.getKeyFrames().clear();
    for (Point2D stop : stops) {
      trip.getKeyFrames()
          .add(
              new KeyFrame(
                  Duration.millis(LEG_MILLIS * trip.getKeyFrames().size()),
                  new KeyValue(dot.translateXProperty(), stop.getX()),
                  new KeyValue(dot.translateYProperty(), stop.getY())));
    }
    dot.setTranslateX(stops.getFirst().getX());
    dot.setTranslateY(stops.getFirst().getY());
    dot.setVisible(true);
    trip.setOnFinished(_ -> dot.setVisible(false));
    trip.playFromStart();
  }
}
