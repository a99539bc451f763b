package futago.ui.theme;

import java.util.List;
import java.util.function.Supplier;
import javafx.scene.control.CustomMenuItem;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.VBox;

/// Helpers for building menus.
public final class Menus {

  private static final double MAX_WIDTH = 380;
  private static final double FONT_SIZE = 14;

  private Menus() {}

  /// Rebuilds a menu's items each time it opens, so that they never change under the pointer.
  public static void fill(MenuButton menu, Supplier<List<MenuItem>> items) {
    menu.setOnShowing(_ -> {
      // A menu is a separate window, so the scale of presentation mode does not apply to it.
      String size =
          "-fx-font-size: "
              + Math.round(FONT_SIZE * menu.getLocalToSceneTransform().getMxx())
              + "px";
      menu.getItems().setAll(items.get());
      menu.getItems().forEach(item -> item.setStyle(size));
    });
  }

  /// Creates a menu item.
  ///
  /// @param detail the text below the title; can be empty
  /// @param names style classes and id, as in [Widgets]
  public static MenuItem item(Label title, String detail, Runnable action, String... names) {
    title.setMnemonicParsing(false);
    VBox content = Widgets.styled(new Entry(title), names);
    if (!detail.isEmpty()) {
      Label more = Widgets.wrappingLabel(detail, "item-reason");
      more.setMaxWidth(MAX_WIDTH);
      content.getChildren().add(more);
    }
    content.setAccessibleText(detail.isEmpty() ? title.getText() : title.getText() + ". " + detail);
    var item = new CustomMenuItem(content);
    item.setOnAction(_ -> action.run());
    return item;
  }

  /// A menu asks for the height of its items without giving a width, so wrapped text would overlap.
  private static final class Entry extends VBox {
    Entry(Label title) {
      super(1, title);
    }

    @Override
    protected double computePrefHeight(double width) {
      return super.computePrefHeight(width < 0 ? prefWidth(-1) : width);
    }
  }
}
