package futago.ui.theme;

import java.util.List;
import java.util.function.Supplier;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextField;
import javafx.scene.layout.StackPane;

/// A text field with a drop-down list, which appears as soon as there is something to choose.
public final class ChoiceField extends StackPane {
  /// @param sources the values on which the choices depend
  public ChoiceField(
      TextField input,
      Language language,
      Supplier<List<Choice>> choices,
      ObservableValue<?>... sources) {
    MenuButton menu = Widgets.styled(new MenuButton(), "#" + input.getId() + "-choices", "choices");
    menu.accessibleTextProperty()
        .bind(
            language.bindText(
                () -> language.format("ui.connect.choose", input.getAccessibleText()),
                input.accessibleTextProperty()));
    Menus.fill(menu, () -> choices.get().stream().map(ChoiceField::item).toList());
    language.observe(
        () -> {
          menu.setVisible(!choices.get().isEmpty());
          Widgets.toggleStyle(input, "with-choices", menu.isVisible());
        },
        sources);
    getChildren().addAll(input, menu);
    setAlignment(Pos.CENTER_RIGHT);
    setMinWidth(0);
  }

  private static MenuItem item(Choice choice) {
    MenuItem item =
        Menus.item(
            new Label(choice.value()),
            choice.detail(),
            choice.choose(),
            ("#choice-" + choice.value()).replaceAll("[^#A-Za-z0-9]+", "-"),
            choice.available() ? "choice" : "unavailable");
    item.setDisable(!choice.available());
    return item;
  }
}
