package futago.ui.ask;

import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Confirmation and message dialogs. Use on the JavaFX thread only.
///
/// @param overlay the layer that shows the dialogs
public record Dialogs(Overlay overlay, Language language) {
  private static final double READING_WIDTH = 760;
  private static final double LONG_TEXT_HEIGHT = 520;

  /// Length in characters above which a text might not fit in a small window.
  private static final int LONG_TEXT_LENGTH = 700;

  /// Asks for confirmation.
  ///
  /// @param title the message key of the title
  /// @param text the localized description of what will happen
  /// @param yes the message key of the confirm button
  /// @param dangerous whether the action is irreversible
  /// @param onYes runs if the user confirms
  public void confirm(String title, String text, String yes, boolean dangerous, Runnable onYes) {
    ask(
        title,
        text,
        yes,
        dangerous,
        agreed -> {
          if (agreed) {
            onYes.run();
          }
        });
  }

  /// Prompts for text, and enables the OK button only while the text is accepted.
  void askTyped(
      String title,
      Node about,
      String prompt,
      Predicate<String> isValid,
      Consumer<Boolean> answer) {
    TextField field = Widgets.styled(new TextField(), "#dialog-typed");
    field.setAccessibleText(prompt);
    Button agree =
        Widgets.button(language.bind("ui.ok"), () -> close(answer, true), "#dialog-yes", "primary");
    agree.disableProperty().bind(field.textProperty().map(typed -> !isValid.test(typed)));
    field.setOnAction(_ -> agree.fire());
    Button refuse =
        Widgets.button(language.bind("ui.cancel"), () -> close(answer, false), "#dialog-no");
    overlay.open(
        card(
            Widgets.wrappingLabel(language.bind(title), "dialog-title"),
            new VBox(10, about, Widgets.wrappingLabel(prompt), field),
            refuse,
            agree),
        READING_WIDTH,
        field,
        () -> answer.accept(false));
  }

  /// Shows a message with an OK button.
  public void showMessage(String title, String text) {
    Button ok = Widgets.button(language.bind("ui.ok"), overlay::close, "primary");
    ok.setDefaultButton(true);
    overlay.open(card(title, text, ok), ok, () -> {});
  }

  /// Shows long content, which scrolls if it does not fit.
  ///
  /// @param title the localized title
  public void showContent(String title, Region content) {
    ScrollPane scroll =
        Widgets.growHeight(Widgets.scroll(content, "#dialog-reading", "slide-scroll"));
    scroll.setMinHeight(0);
    // A ScrollPane ignores the wrapped height of its content when it computes its preferred size.
    scroll.prefViewportHeightProperty().bind(content.heightProperty());
    scroll.setAccessibleText(title);
    Button close =
        Widgets.button(language.bind("ui.close"), overlay::close, "#dialog-close", "primary");
    VBox card = card(Widgets.wrappingLabel(title, "dialog-title"), scroll, close);
    card.setMinHeight(0);
    overlay.open(card, READING_WIDTH, scroll, () -> {});
  }

  /// Asks a yes-or-no question.
  ///
  /// @param answer receives the answer; dismissing the dialog counts as no
  void ask(String title, String text, String yes, boolean dangerous, Consumer<Boolean> answer) {
    Button agree =
        Widgets.button(
            language.bind(yes),
            () -> close(answer, true),
            "#dialog-yes",
            dangerous ? "danger" : "primary");
    Button refuse =
        Widgets.button(language.bind("ui.cancel"), () -> close(answer, false), "#dialog-no");
    overlay.open(
        card(title, text, refuse, agree), dangerous ? refuse : agree, () -> answer.accept(false));
  }

  private <T> void close(Consumer<T> answer, T value) {
    overlay.close();
    answer.accept(value);
  }

  private VBox card(String title, String text, Button... buttons) {
    Label head = Widgets.wrappingLabel(language.bind(title), "dialog-title");
    Label body = Widgets.wrappingLabel(text, "dialog-text");
    VBox card = card(head, body, buttons);
    if (text.length() > LONG_TEXT_LENGTH) {
      // Scroll long text so that the buttons stay visible.
      card.getChildren().set(1, Widgets.growHeight(Widgets.readingPane(body, head.textProperty())));
      card.setMinHeight(0);
      card.setPrefHeight(LONG_TEXT_HEIGHT);
    }
    return card;
  }

  static VBox card(Label head, Node content, Button... buttons) {
    var row = new HBox(8, Widgets.spacer());
    row.getChildren().addAll(buttons);
    return Widgets.styled(new VBox(16, head, content, row), "#dialog", "card", "dialog");
  }
}
