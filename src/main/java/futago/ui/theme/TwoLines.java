package futago.ui.theme;

import javafx.scene.control.Label;
import javafx.scene.layout.Region;

/// Always two lines tall. The first label can take both; the second is shown only if it fits too.
public final class TwoLines extends Region {
  private final Label first;
  private final Label second;

  public TwoLines(Label first, Label second) {
    this.first = first;
    this.second = second;
    getChildren().addAll(first, second);
  }

  @Override
  protected double computePrefWidth(double height) {
    return 0;
  }

  @Override
  protected double computePrefHeight(double width) {
    return 2 * Math.ceil(first.prefHeight(-1));
  }

  @Override
  protected double computeMinHeight(double width) {
    return computePrefHeight(width);
  }

  @Override
  protected void layoutChildren() {
    double width = getWidth();
    boolean both = first.prefWidth(-1) <= width && second.prefWidth(-1) <= width;
    second.setVisible(both);
    first.resizeRelocate(0, 0, width, both ? getHeight() / 2 : getHeight());
    second.resizeRelocate(0, getHeight() / 2, width, getHeight() / 2);
  }
}
