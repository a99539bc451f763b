package futago.ui.talk;

import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.VBox;

/// The keys with which the speaker improvises on a live slide, and the field for the audience's
/// row.
final class ImprovisationKeys extends VBox {
  private final TalkModel model;
  private final Label legend = Widgets.label("", "#talk-keys", "talk-note");
  private final TextField row = Widgets.styled(new TextField(), "#talk-row", "talk-row");

  /// The key that opens the field also types its letter.
  private boolean ignoresNextLetter;

  ImprovisationKeys(TalkModel model, Language language) {
    this.model = model;
    row.promptTextProperty().bind(language.bind("talk.improvise.prompt"));
    row.accessibleTextProperty().bind(language.bind("talk.improvise.prompt"));
    row.addEventFilter(KeyEvent.KEY_PRESSED, this::rowKey);
    row.addEventFilter(
        KeyEvent.KEY_TYPED,
        event -> {
          if (ignoresNextLetter) {
            ignoresNextLetter = false;
            event.consume();
          }
        });
    getChildren().addAll(row, legend);
    showRow(false);
    language.observe(
        () -> {
          Widgets.setShown(this, model.page() instanceof TalkPage.Live);
          model
              .live()
              .ifPresent(demo -> legend.setText(language.format(demo.improvisation().keys())));
        },
        model.changes());
  }

  /// Runs the action of a key, and returns whether the key has one.
  boolean handle(KeyCode key) {
    if (!model.canImprovise()) {
      return false;
    }
    switch (key) {
      case DIGIT1, NUMPAD1 -> model.improvise(cluster -> cluster.togglePower(0));
      case DIGIT2, NUMPAD2 -> model.improvise(cluster -> cluster.togglePower(1));
      case DIGIT3, NUMPAD3 -> model.improvise(Improvisation::toggleWitness);
      case C -> model.improvise(Improvisation::toggleNetwork);
      case R -> {
        showRow(true);
        ignoresNextLetter = true;
        // The notes window would otherwise pass each letter on as a key.
        getScene().getWindow().requestFocus();
        row.requestFocus();
      }
      default -> {
        return false;
      }
    }
    return true;
  }

  private void rowKey(KeyEvent event) {
    ignoresNextLetter = false;
    String text = row.getText().strip();
    if (event.getCode() == KeyCode.ENTER && !text.isEmpty() && model.canImprovise()) {
      model.improvise(cluster -> cluster.addRow(text));
    }
    if (event.getCode() == KeyCode.ENTER || event.getCode() == KeyCode.ESCAPE) {
      event.consume();
      getParent().requestFocus();
      showRow(false);
    }
  }

  private void showRow(boolean shown) {
    row.clear();
    Widgets.setShown(row, shown);
    Widgets.setShown(legend, !shown);
  }
}
