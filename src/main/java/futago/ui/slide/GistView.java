package futago.ui.slide;

import futago.slide.Gist;
import futago.slide.Slide;
import futago.ui.theme.Language;
import javafx.scene.layout.VBox;

/// The highlights of a step's commands, without its title or controls.
public final class GistView extends VBox {
  public GistView(Slide slide, SyntaxHighlighter highlighter, Language language) {
    super(6);
    getChildren().addAll(new GistCards(highlighter, language).of(Gist.of(slide, language.texts())));
  }
}
