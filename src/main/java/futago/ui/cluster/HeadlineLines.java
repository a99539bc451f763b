package futago.ui.cluster;

import javafx.scene.control.Label;
import javafx.scene.layout.Region;

/// Always three lines tall, so that nothing below it moves. The remedy gets at least one of them.
final class HeadlineLines extends Region {
  private final Label what;
  private final Label remedy;

  HeadlineLines(Label what, Label remedy) {
    this.what = what;
    this.remedy = remedy;
    what.setWrapText(true);
    remedy.setWrapText(true);
    getChildren().addAll(what, remedy);
  }

  @Override
  protected double computePrefWidth(double height) {
    return 0;
  }

  @Override
  protected double computePrefHeight(double width) {
    return 3 * lineHeight();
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
    double first = Math.min(Math.ceil(what.prefHeight(width)), 2 * lineHeight());
    double second = Math.min(Math.ceil(remedy.prefHeight(width)), getHeight() - first);
    double top = Math.floor((getHeight() - first - second) / 2);
    what.resizeRelocate(0, top, width, first);
    remedy.resizeRelocate(0, top + first, width, second);
  }
}
