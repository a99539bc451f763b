package futago.ui.diagram;

import futago.cluster.model.Tone;
import futago.ui.theme.Language;
import futago.ui.theme.Scaled;
import futago.ui.theme.Widgets;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;

/// A layer of the diagram. Everything has a fixed place, so nothing moves when the state changes.
abstract class Canvas extends Pane {
  static final double WIDTH = 880;
  static final double CENTER = WIDTH / 2;
  static final double HOST_WIDTH = 330;
  static final double HOST_TOP = 116;
  static final double HOST_BOTTOM = HOST_TOP + 288;
  static final double DISK_CENTER = HOST_TOP + 200;
  static final double CLIENT_BOTTOM = 64;

  protected final Language language;

  Canvas(Language language) {
    this.language = language;
    setPickOnBounds(false);
  }

  /// Converts a distance from the left edge to the coordinate for the left or the right node.
  static double side(int host, double x) {
    return host == 0 ? x : WIDTH - x;
  }

  /// Adds a single-line label. If its text does not fit, a tooltip shows all of it.
  final Label label(double x, double y, double width, double height, String... names) {
    Label label = Widgets.styled(Widgets.truncatingLabel("", "diagram-text"), names);
    return place(label, x, y, width, height);
  }

  /// Adds a label that is drawn smaller if its text does not fit.
  final Label shrinkingLabel(double x, double y, double width, double height, String... names) {
    Label label = Widgets.styled(Widgets.label("", "diagram-text"), names);
    place(shrinking(label), x, y, width, height);
    return label;
  }

  static Region shrinking(Label label) {
    return new Scaled(label, (room, _) -> Math.min(1, room / (label.prefWidth(-1) + 1)));
  }

  final <T extends Region> T place(T part, double x, double y, double width, double height) {
    part.setMinSize(width, height);
    part.setMaxSize(width, height);
    part.relocate(x, y);
    getChildren().add(part);
    return part;
  }

  /// Adds an icon that is centered on a point.
  final Label icon(double x, double y, double size, String... names) {
    return place(
        Widgets.styled(Widgets.label("", "diagram-icon"), names),
        x - size / 2,
        y - size / 2,
        size,
        size);
  }

  /// Gives a node exactly one of the tones.
  static void setTone(Node part, Tone tone) {
    for (Tone each : Tone.values()) {
      Widgets.toggleStyle(part, each.style(), each == tone);
    }
  }
}
