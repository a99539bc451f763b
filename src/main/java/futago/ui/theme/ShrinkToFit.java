package futago.ui.theme;

import javafx.geometry.Orientation;
import javafx.scene.layout.Region;
import javafx.scene.transform.Scale;

/// Scales its content down until it fits, because a slide cannot scroll.
public final class ShrinkToFit extends Region {
  private static final double SMALLEST = 0.4;
  private static final double STEP = 0.96;

  private final Region content;
  private final Scale scale = new Scale(1, 1);

  public ShrinkToFit(Region content) {
    this.content = content;
    content.getTransforms().add(scale);
    getChildren().add(content);
    setMinSize(0, 0);
  }

  @Override
  public Orientation getContentBias() {
    return Orientation.HORIZONTAL;
  }

  @Override
  protected double computePrefWidth(double height) {
    return 0;
  }

  @Override
  protected double computePrefHeight(double width) {
    return content.prefHeight(width);
  }

  @Override
  protected void layoutChildren() {
    double factor = Math.clamp(getWidth() / Math.max(1, content.minWidth(-1)), SMALLEST, 1);
    while (factor > SMALLEST
        && content.prefHeight(getWidth() / factor) > Math.ceil(getHeight() / factor)) {
      factor *= STEP;
    }
    scale.setX(factor);
    scale.setY(factor);
    content.resizeRelocate(0, 0, getWidth() / factor, getHeight() / factor);
  }
}
