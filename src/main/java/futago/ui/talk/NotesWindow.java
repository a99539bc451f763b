package futago.ui.talk;

import futago.ui.theme.Language;
import futago.ui.theme.Stylesheets;
import futago.ui.theme.Theme;
import futago.ui.theme.Widgets;
import java.time.InstantSource;
import java.util.List;
import javafx.geometry.Rectangle2D;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.VBox;
import javafx.stage.Screen;
import javafx.stage.Stage;
import javafx.stage.Window;

/// The speaker notes, in a window of their own. It opens on another screen than the slides if there
/// is one, and passes key presses on to them.
public final class NotesWindow {
  private static final double WIDTH = 560;
  private static final double HEIGHT = 360;

  private final Stage stage = new Stage();
  private final Window slides;

  /// @param slides the window that shows the slides
  public NotesWindow(
      TalkModel model, Window slides, Theme theme, Language language, InstantSource clock) {
    this.slides = slides;
    var texts = new TalkTexts(model.work().slides(), language);

    Label elapsed = Widgets.noShrink(Widgets.label("", "faint"));
    Label notes =
        Widgets.wrappingLabel(
            language.bindText(() -> texts.notes(model.page()), model.changes()),
            "#talk-notes",
            "talk-notes");
    Label next =
        Widgets.wrappingLabel(
            language.bindText(
                () ->
                    model
                        .next()
                        .map(page -> language.format("talk.click.turn", texts.title(page)))
                        .orElse(""),
                model.changes()),
            "faint");
    var root =
        new VBox(
            10,
            Widgets.row(
                8,
                Widgets.label(
                    language.bindText(() -> texts.title(model.page()), model.changes()),
                    "dialog-title"),
                Widgets.spacer(),
                elapsed),
            Widgets.growHeight(Widgets.readingPane(notes, language.bind("talk.notes"))),
            next,
            Widgets.wrappingLabel(language.bind("talk.keys"), "faint"));
    Stylesheets.applyTo(Widgets.styled(root, "talk", theme.styleClass()));
    Widgets.everySecond(
        root,
        () ->
            elapsed.setText(language.since(model.progress().begun.orElseThrow(), clock.instant())));
    var scene = new Scene(root, WIDTH, HEIGHT);
    scene.addEventFilter(
        KeyEvent.KEY_PRESSED,
        event -> {
          event.consume();
          Parent target = slides.getScene().getRoot();
          target.fireEvent(event.copyFor(target, target));
        });
    stage.initOwner(slides);
    stage.titleProperty().bind(language.bind("talk.notes"));
    stage.setScene(scene);
  }

  /// Shows or hides the window.
  public void toggle() {
    if (stage.isShowing()) {
      stage.hide();
      return;
    }
    List<Screen> used =
        Screen.getScreensForRectangle(
            slides.getX() + slides.getWidth() / 2, slides.getY() + slides.getHeight() / 2, 1, 1);
    Rectangle2D screen =
        Screen.getScreens().stream()
            .filter(each -> !used.contains(each))
            .findFirst()
            .orElse(Screen.getPrimary())
            .getVisualBounds();
    stage.setX(screen.getMaxX() - WIDTH);
    stage.setY(screen.getMinY());
    stage.show();
    // Some desktops lower a full-screen window that loses the focus.
    slides.requestFocus();
  }

  public boolean isShown() {
    return stage.isShowing();
  }

  public void hide() {
    stage.hide();
  }
}
