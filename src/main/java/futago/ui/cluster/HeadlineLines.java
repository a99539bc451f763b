package futago.ui.cluster;

import javafx.scene.control.Label;
import javafx.scene.layout.Region;

/// Its height depends only on its width, so that nothing below it moves when the text changes. The
/// remedy gets at least one line.
final class HeadlineLines extends Region {
  /// The room that a long headline and its remedy need, as the total width of their lines in line
  /// heights.
  private static final double TEXT_LENGTH = 110;

  private static final int FEWEST_LINES = 3;
  private static final int MOST_LINES = 6;

  private final Label what;
  private final Label remedy;

  HeadlineLines(Label what, Label remedy) {
    this.what = what;
    this.remedy = remedy;
    what.setWrapText(true);
    remedy.setWrapText(true);
    getChildren().addAll(what, remedy);
    widthProperty().addListener(_ -> requestLayout());
  }

  @Override
  protected double computePrefWidth(double height) {
    return 0;
  }

  @Override
  protected double computePrefHeight(double width) {
    double lines = getWidth() == 0 ? 0 : Math.ceil(TEXT_LENGTH * lineHeight() / getWidth());
    return Math.clamp(lines, FEWEST_LINES, MOST_LINES) * lineHeight();
  }

  @Override
  protected double computeMinHeight(double width) {
    return computePrefHeight(width);
  }

  private double lineHeight() {
    return Math.ceil(what.prefHeight(-1));
  }

  @Override
  protected void layoutChildren() {
    double width = getWidth();
    double first = Math.min(Math.ceil(what.prefHeight(width)), getHeight() - lineHeight());
    double second = Math.min(Math.ceil(remedy.prefHeight(width)), getHeight() - first);
    double top = Math.floor((getHeight() - first - second) / 2);
    what.resizeRelocate(0, top, width, first);
    remedy.resizeRelocate(0, top + first, width, second);
  }
}
