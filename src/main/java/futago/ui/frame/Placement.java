package futago.ui.frame;

import java.util.List;
import java.util.Optional;
import javafx.geometry.Rectangle2D;

/// Computes the window's initial bounds and the scale of its content.
final class Placement {

  /// The size that every page is designed for. A smaller window scales its content down.
  static final double MIN_WIDTH = 1000;

  static final double MIN_HEIGHT = 630;

  private static final double WIDTH = 1280;
  private static final double HEIGHT = 830;

  /// The logical size in presentation mode, at any resolution.
  private static final double PRESENTED_WIDTH = 940;

  private static final double PRESENTED_HEIGHT = 600;

  private Placement() {}

  /// Returns the previous bounds if they are on a connected screen; otherwise centers the window on
  /// the primary screen.
  ///
  /// @param screens the usable bounds of each screen, primary first
  static Settings.Place of(Optional<Settings.Place> before, List<Rectangle2D> screens) {
    Optional<Rectangle2D> known =
        before.flatMap(place ->
            screens.stream()
                .filter(each -> each.contains(place.x() + 40, place.y() + 20))
                .findFirst());
    Rectangle2D screen = known.orElse(screens.getFirst());
    double width = Math.min(before.map(Settings.Place::width).orElse(WIDTH), screen.getWidth());
    double height = Math.min(before.map(Settings.Place::height).orElse(HEIGHT), screen.getHeight());
    Optional<Settings.Place> there = before.filter(_ -> known.isPresent());
    return new Settings.Place(
        within(there.map(Settings.Place::x), screen.getMinX(), screen.getWidth() - width),
        within(there.map(Settings.Place::y), screen.getMinY(), screen.getHeight() - height),
        width,
        height);
  }

  private static double within(Optional<Double> wanted, double edge, double slack) {
    return Math.clamp(wanted.orElse(edge + Math.floor(slack / 2)), edge, edge + slack);
  }

  /// Returns the scale in presentation mode.
  static double presentedScale(double width, double height) {
    return Math.min(width / PRESENTED_WIDTH, height / PRESENTED_HEIGHT);
  }
}
