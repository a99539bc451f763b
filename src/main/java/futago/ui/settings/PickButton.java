package futago.ui.settings;

import futago.ui.theme.Icon;
import futago.ui.theme.Widgets;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;

/// A button that copies a detected disk or interface into the form.
final class PickButton {
  private PickButton() {}

  /// @param id the prefix of the button's id, for tests
  /// @param value such as `eth0`
  /// @param detail additional text, such as the size or address
  /// @param chosen whether the form currently has this value
  static Button of(String id, String value, String detail, boolean chosen, Runnable choose) {
    Label detailLabel = Widgets.label(detail, "pick-detail");
    detailLabel.setMinWidth(0);
    HBox row =
        Widgets.row(
            10, Widgets.noShrink(Widgets.label(value, "pick-name")), detailLabel, Widgets.spacer());
    row.setMouseTransparent(true);
    if (chosen) {
      row.getChildren().add(Icon.CHECK.of(16));
    }
    Button button =
        Widgets.styled(
            new Button("", row), "#" + (id + "-" + value).replaceAll("[^A-Za-z0-9]+", "-"), "pick");
    Widgets.toggleStyle(button, "chosen", chosen);
    button.setMaxWidth(Double.MAX_VALUE);
    button.setMinWidth(0);
    button.setAccessibleText(value + ", " + detail);
    row.prefWidthProperty().bind(button.widthProperty().subtract(24));
    button.setOnAction(_ -> choose.run());
    return button;
  }
}
