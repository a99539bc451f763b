package futago.ui.settings;

import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import javafx.beans.value.ObservableValue;
import javafx.scene.layout.VBox;

/// An instruction, and the text that the user copies to follow it.
final class CopyBlock extends VBox {
  /// @param instruction the message key of the instruction
  /// @param id the id of the text, for tests
  CopyBlock(Language language, String instruction, String id, ObservableValue<String> text) {
    super(
        4,
        Widgets.wrappingLabel(language.bind(instruction)),
        Widgets.wrappingLabel(text, id, "md-block"),
        Widgets.button(
            Icon.COPY.of(14),
            language.bind("ui.copy"),
            () -> Widgets.copy(text.getValue()),
            "link"));
  }
}
