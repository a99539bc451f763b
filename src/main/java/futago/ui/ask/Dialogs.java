package futago.ui.ask;

import futago.text.Plain;
import futago.ui.look.Language;
import futago.ui.look.Parts;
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

/// The questions there are. To be used on the window's thread.
///
/// @param overlay where they are asked
public record Dialogs(Overlay overlay, Language language) {
  private static final double READING = 760;
  private static final double TALL = 520;

  /// Letters of a text that may not fit into a small window.
  private static final int LONG = 700;

  /// Asks for a yes.
  ///
  /// @param title what it is about, a text key
  /// @param text what will happen, in words
  /// @param yes the button that says yes, a text key
  /// @param dangerous whether a yes cannot be taken back
  /// @param onYes done then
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

  /// Asks for more than a yes: the cluster's name.
  public void confirmByName(String title, String text, String name, Runnable onYes) {
    askTyped(
        title,
        Parts.words(text, "dialog-text"),
        language.say("backups.type-name", name),
        typed -> Plain.text(typed).equals(name),
        agreed -> {
          if (agreed) {
            onYes.run();
          }
        });
  }

  /// Asks for something to be typed, and takes no yes before it is right.
  void askTyped(
      String title, Node about, String prompt, Predicate<String> right, Consumer<Boolean> answer) {
    TextField field = Parts.called(new TextField(), "#dialog-typed");
    field.setAccessibleText(prompt);
    Button agree =
        Parts.button(language.saying("ui.ok"), () -> close(answer, true), "#dialog-yes", "primary");
    agree.disableProperty().bind(field.textProperty().map(typed -> !right.test(typed)));
    field.setOnAction(_ -> agree.fire());
    Button refuse =
        Parts.button(language.saying("ui.cancel"), () -> close(answer, false), "#dialog-no");
    overlay.open(
        card(
            Parts.words(language.saying(title), "dialog-title"),
            new VBox(10, about, Parts.words(prompt), field),
            refuse,
            agree),
        READING,
        field,
        () -> answer.accept(false));
  }

  /// Tells something.
  public void tell(String title, String text) {
    Button ok = Parts.button(language.saying("ui.ok"), overlay::close, "primary");
    ok.setDefaultButton(true);
    overlay.open(card(title, text, ok), ok, () -> {});
  }

  /// Shows something to be read, which scrolls where there is not room enough.
  ///
  /// @param title what it is about, in words
  public void read(String title, Region content) {
    ScrollPane scroll = Parts.tall(Parts.scroll(content, "#dialog-reading", "slide-scroll"));
    scroll.setMinHeight(0);
    // As high as the text is at its width, where there is room: the pane itself does not ask that.
    scroll.prefViewportHeightProperty().bind(content.heightProperty());
    scroll.setAccessibleText(title);
    Button close =
        Parts.button(language.saying("ui.close"), overlay::close, "#dialog-close", "primary");
    VBox card = card(Parts.words(title, "dialog-title"), scroll, close);
    card.setMinHeight(0);
    overlay.open(card, READING, scroll, () -> {});
  }

  /// Asks for a yes or a no.
  ///
  /// @param answer is told; a person who goes away says no
  void ask(String title, String text, String yes, boolean dangerous, Consumer<Boolean> answer) {
    Button agree =
        Parts.button(
            language.saying(yes),
            () -> close(answer, true),
            "#dialog-yes",
            dangerous ? "danger" : "primary");
    Button refuse =
        Parts.button(language.saying("ui.cancel"), () -> close(answer, false), "#dialog-no");
    overlay.open(
        card(title, text, refuse, agree), dangerous ? refuse : agree, () -> answer.accept(false));
  }

  private <T> void close(Consumer<T> answer, T value) {
    overlay.close();
    answer.accept(value);
  }

  private VBox card(String title, String text, Button... buttons) {
    Label head = Parts.words(language.saying(title), "dialog-title");
    Label words = Parts.words(text, "dialog-text");
    VBox card = card(head, words, buttons);
    if (text.length() > LONG) {
      // However much there is to say, the buttons stay in sight.
      card.getChildren().set(1, Parts.tall(Parts.reading(words, head.textProperty())));
      card.setMinHeight(0);
      card.setPrefHeight(TALL);
    }
    return card;
  }

  static VBox card(Label head, Node content, Button... buttons) {
    var row = new HBox(8, Parts.spring());
    row.getChildren().addAll(buttons);
    return Parts.called(new VBox(16, head, content, row), "#dialog", "card", "dialog");
  }
}
