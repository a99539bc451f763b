package futago.ui.theme;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import org.controlsfx.control.SegmentedButton;

/// A segmented button in which exactly one value is always selected.
public final class Segments {
  private Segments() {}

  /// Creates the control.
  ///
  /// @param values the choices
  /// @param name returns the label of a value
  /// @param chosen the selected value, which the control observes
  /// @param choose receives the value that the user selects
  public static <T> SegmentedButton of(
      List<T> values,
      Function<T, ObservableValue<String>> name,
      ObservableValue<T> chosen,
      Consumer<T> choose) {
    var segments = new SegmentedButton();
    var group = new ToggleGroup();
    segments.setToggleGroup(group);
    for (T value : values) {
      var button = new ToggleButton();
      button.textProperty().bind(name.apply(value));
      button.setUserData(value);
      button.setSelected(value.equals(chosen.getValue()));
      // Clicking the selected button again must not deselect it.
      button.setOnAction(_ -> {
        button.setSelected(true);
        choose.accept(value);
      });
      chosen.addListener((_, _, now) -> button.setSelected(value.equals(now)));
      segments.getButtons().add(button);
    }
    return segments;
  }
}
