package futago.ui.theme;

import javafx.scene.Node;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;

/// A layout with a main column and a side column that grows with the window up to a readable width.
/// In a small window it gets the style class `compact`.
public abstract class Columns extends Pane {
  private static final double SHARE = 0.29;

  private static final double MAX_SIDE_WIDTH = 480;
  private static final double GAP = 16;

  private final double minSideWidth;

  /// @param minSideWidth the minimum width of the side column
  protected Columns(double minSideWidth) {
    this.minSideWidth = minSideWidth;
  }

  /// Sets the content of both columns.
  ///
  /// @param main the wide column, on the left
  /// @param side the narrow column; while it is unmanaged, the main column has the full width
  protected final void fill(Region main, Region side) {
    getChildren().setAll(main, side);
  }

  @Override
  protected void layoutChildren() {
    Node main = getChildren().getFirst();
    Node side = getChildren().getLast();
    double left = snappedLeftInset();
    double top = snappedTopInset();
    double width = getWidth() - left - snappedRightInset();
    double height = getHeight() - top - snappedBottomInset();
    double narrow = Math.rint(Math.clamp(width * SHARE, minSideWidth, MAX_SIDE_WIDTH));
    Widgets.toggleStyle(this, "compact", width < 1100 || height < 640);
    main.resizeRelocate(left, top, side.isManaged() ? width - narrow - GAP : width, height);
    side.resizeRelocate(left + width - narrow, top, narrow, height);
  }
}
