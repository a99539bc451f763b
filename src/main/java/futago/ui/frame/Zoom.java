package futago.ui.frame;

import javafx.scene.layout.Region;

/// The user's magnification of the window's content.
final class Zoom {
  private static final double STEP = 1.1;
  private static final double SMALLEST = 0.6;

  private final Region window;
  private double wanted = 1;

  /// @param window the region that asks for [#scaleAt] when it is laid out
  Zoom(Region window) {
    this.window = window;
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
    window.requestLayout();
  }
}
