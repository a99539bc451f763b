package futago.ui.look;

import java.util.function.DoubleBinaryOperator;
import javafx.scene.layout.Region;
import javafx.scene.transform.Scale;

/// Draws a part larger or smaller as a whole, text, lines and gaps alike. The part is laid out in
/// the room that is left at that scale, so it fills this one and never reaches beyond it.
public final class Scaled extends Region {

  private final Region content;
  private final DoubleBinaryOperator factor;
  private final Scale scale = new Scale(1, 1);

  /// @param factor the scale at a width and a height
  public Scaled(Region content, DoubleBinaryOperator factor) {
    this.content = content;
    this.factor = factor;
    content.getTransforms().add(scale);
    getChildren().add(content);
    setMinSize(0, 0);
    setPrefSize(0, 0);
  }

  @Override
  protected void layoutChildren() {
    double times = Math.max(0.1, factor.applyAsDouble(getWidth(), getHeight()));
    scale.setX(times);
    scale.setY(times);
    content.resizeRelocate(0, 0, getWidth() / times, getHeight() / times);
  }
}
