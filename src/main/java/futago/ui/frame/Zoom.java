package futago.ui.frame;

import java.util.function.DoubleConsumer;
import javafx.scene.layout.Region;

/// The user's magnification of the window's content.
final class Zoom {
  private static final double STEP = 1.1;
  private static final double SMALLEST = 0.6;

  private final Region window;
  private final DoubleConsumer save;
  private double wanted;

  /// @param window the region that asks for [#scaleAt] when it is laid out
  /// @param level the initial magnification
  /// @param save receives each level that the user chooses
  Zoom(Region window, double level, DoubleConsumer save) {
    this.window = window;
    this.wanted = level;
    this.save = save;
  }

  /// Whether a stored value is usable. [#scaleAt] limits one that is too large.
  static boolean isLevel(double level) {
    return level >= SMALLEST;
  }

  /// Returns the scale for a window size. Zooming in stops where a page would no longer fit.
  double scaleAt(double width, double height) {
    return Math.min(wanted, Math.min(width / Placement.MIN_WIDTH, height / Placement.MIN_HEIGHT));
  }

  void in() {
    set(current() * STEP);
  }

  void out() {
    set(Math.max(SMALLEST, current() / STEP));
  }

  void reset() {
    set(1);
  }

  private double current() {
    return scaleAt(window.getWidth(), window.getHeight());
  }

  private void set(double scale) {
    wanted = scale;
    save.accept(scale);
    window.requestLayout();
  }
}
