package futago.ui.slide;

import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import javafx.scene.control.Button;

/// The button that expands a slide to its full content, labeled with the number of hidden lines. It
/// stays expanded across slides, for users who review an entire plan.
final class ExpandButton extends Button {
  private final Language language;
  private boolean open;

  /// @param changed redraws the slide
  ExpandButton(Language language, Runnable changed) {
    this.language = language;
    Widgets.styled(this, "#slide-fold", "link", "slide-fold").setMinHeight(USE_PREF_SIZE);
    setOnAction(_ -> {
      open = !open;
      changed.run();
    });
  }

  /// Sets the number of hidden lines. Zero disables the button.
  void setHiddenLines(int lines) {
    setDisable(lines == 0);
    // A hidden icon keeps its space. Without it, the button's height would depend on the font.
    setGraphic((open ? Icon.DOWN : Icon.NEXT).of(16));
    getGraphic().setVisible(lines != 0);
    setText(
        isOpen() ? language.format("slide.fold.close") : language.format("slide.fold.open", lines));
  }

  boolean isOpen() {
    return open && !isDisable();
  }
}
