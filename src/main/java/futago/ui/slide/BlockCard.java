package futago.ui.slide;

import futago.slide.Badge;
import futago.slide.NodeBlock;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.function.Supplier;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// A card with the commands and files for one set of nodes, with role badges and a copy button.
final class BlockCard {
  private BlockCard() {}

  static Region of(NodeBlock block, SlideModel model, Language language) {
    var code = new CodeBlock(block.lines(), model.highlighter(), language.texts(), true);
    return of(block.badges(), code, code::code, language);
  }

  static Region of(List<Badge> nodes, Region code, Supplier<String> copied, Language language) {
    VBox badges = Widgets.noShrink(Widgets.styled(new VBox(4), "block-badges"));
    nodes.forEach(badge -> badges.getChildren().add(Widgets.badge(badge.role())));
    return Widgets.styled(
        new HBox(12, badges, Widgets.growWidth(code), copy(copied, language)), "block");
  }

  /// Creates a copy button that shows a confirmation until it loses the focus.
  private static Button copy(Supplier<String> copied, Language language) {
    Button button = Widgets.noShrink(Widgets.styled(new Button(), "link", "block-copy"));
    button.setOnAction(_ -> {
      Widgets.copy(copied.get());
      setLabel(button, Icon.CHECK, language.format("ui.copied"));
    });
    button
        .focusedProperty()
        .addListener((_, _, focused) -> {
          if (!focused) {
            setLabel(button, Icon.COPY, language.format("ui.copy"));
          }
        });
    setLabel(button, Icon.COPY, language.format("ui.copy"));
    return button;
  }

  private static void setLabel(Button button, Icon icon, String text) {
    button.setText(text);
    button.setGraphic(icon.of(14));
  }
}
