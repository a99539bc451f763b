package futago.ui.diagram;

import futago.cluster.model.Tone;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import javafx.scene.control.Label;

/// Draws the fence devices below the nodes, and an arrow from the survivor to the fenced node's
/// device.
final class FencingView extends Canvas {
  static final double BOTTOM = HOST_BOTTOM + 50;
  private static final double DEVICE_WIDTH = 176;
  private static final double DEVICE_TOP = HOST_BOTTOM + 10;
  private static final double ARROW_Y = DEVICE_TOP + 20;
  private static final double SURVIVOR_X = WIDTH - DEVICE_WIDTH - 24;

  private final List<Label> devices = new ArrayList<>();
  private final Arrow down = new Arrow();
  private final Arrow across = new Arrow();
  private final Label caption;

  FencingView(Language language) {
    super(language);
    getChildren().addAll(down, across);
    for (int host = 0; host < 2; host++) {
      double center = side(host, DEVICE_WIDTH / 2);
      var cable = new Arrow("thin");
      cable.draw(new Point2D(center, HOST_BOTTOM), new Point2D(center, DEVICE_TOP), false);
      cable.style(Tone.PLAIN, false);
      getChildren().add(cable);
      devices.add(label(center - DEVICE_WIDTH / 2, DEVICE_TOP, DEVICE_WIDTH, 40, "device"));
      devices.getLast().textProperty().bind(language.bind("diagram.fence-device"));
    }
    caption = label(CENTER - 200, DEVICE_TOP, 400, 40, "#fencing", "fencing-caption");
  }

  void show(Diagram diagram) {
    setVisible(diagram.hasFenceDevices());
    Stream.of(down, across, caption).forEach(part -> part.setVisible(false));
    for (int host = 0; host < devices.size(); host++) {
      Host.State state = diagram.hosts().get(host).state();
      boolean isTarget = state == Host.State.FENCED || state == Host.State.BEING_FENCED;
      Widgets.toggleStyle(devices.get(host), "triggered", isTarget);
      if (isTarget) {
        showFencing(host, diagram.hosts().get(1 - host).name(), diagram.hosts().get(host));
      }
    }
  }

  private void showFencing(int side, String survivor, Host target) {
    boolean done = target.state() == Host.State.FENCED;
    double from = side(side, SURVIVOR_X);
    down.draw(new Point2D(from, HOST_BOTTOM), new Point2D(from, ARROW_Y + 3), false);
    across.draw(new Point2D(from, ARROW_Y), new Point2D(side(side, DEVICE_WIDTH), ARROW_Y), true);
    down.style(Tone.BUSY, false);
    across.style(Tone.BUSY, !done);
    caption.setText(
        language.format(done ? "cluster.now.fenced" : "diagram.fencing", survivor, target.name()));
    Stream.of(down, across, caption).forEach(part -> part.setVisible(true));
  }
}
