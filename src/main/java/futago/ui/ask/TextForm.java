package futago.ui.ask;

import futago.text.Message;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.beans.Observable;
import javafx.beans.binding.Bindings;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;

/// A dialog with text fields, which keep their entries between showings. Use on the JavaFX thread
/// only.
public final class TextForm {
  private final Dialogs dialogs;
  private final Language language;
  private final VBox content = new VBox(6);
  private final Label problems = Widgets.wrappingLabel("", "#login-problems", "field-problem");
  private final List<TextField> all = new ArrayList<>();
  private final List<TextField> required = new ArrayList<>();

  /// @param purpose the message key of the text above the fields
  public TextForm(Dialogs dialogs, String purpose) {
    this.dialogs = dialogs;
    this.language = dialogs.language();
    content.getChildren().add(Widgets.wrappingLabel(language.bind(purpose), "dialog-text"));
    Widgets.showWhen(problems, problems.textProperty().isNotEmpty());
  }

  /// Adds a field that must not stay blank, and returns how to read it.
  public Supplier<String> required(String label, String id) {
    TextField field = add(label, id);
    required.add(field);
    return field::getText;
  }

  /// Adds a field that can stay blank, and returns how to read it.
  public Supplier<Optional<String>> optional(String label, String id) {
    TextField field = add(label, id);
    return () -> Optional.of(field.getText().strip()).filter(text -> !text.isEmpty());
  }

  private TextField add(String key, String id) {
    TextField field = Widgets.styled(new TextField(), id);
    Label label = Widgets.wrappingLabel(language.bind(key));
    label.setLabelFor(field);
    field.accessibleTextProperty().bind(label.textProperty());
    content.getChildren().addAll(label, field);
    all.add(field);
    return field;
  }

  /// Shows the dialog.
  ///
  /// @param title the message key of the title
  /// @param submit runs when the user confirms, and either closes the dialog or shows problems
  public void open(String title, Runnable submit) {
    Button agree = Widgets.button(language.bind("ui.ok"), submit, "#dialog-yes", "primary");
    agree
        .disableProperty()
        .bind(
            Bindings.createBooleanBinding(
                () -> required.stream().map(TextField::getText).anyMatch(String::isBlank),
                required.stream().map(TextField::textProperty).toArray(Observable[]::new)));
    all.forEach(field -> field.setOnAction(_ -> agree.fire()));
    Button cancel = Widgets.button(language.bind("ui.cancel"), this::close, "#dialog-no");
    problems.setText("");
    ScrollPane fields = Widgets.growHeight(Widgets.scroll(content, "slide-scroll"));
    fields.setMinHeight(0);
    // A ScrollPane ignores the wrapped height of its content when it computes its preferred size.
    fields.prefViewportHeightProperty().bind(content.heightProperty());
    VBox card =
        Dialogs.card(
            Widgets.wrappingLabel(language.bind(title), "dialog-title"), fields, cancel, agree);
    card.getChildren().add(2, problems);
    card.setMinHeight(0);
    dialogs.overlay().open(card, all.getFirst(), () -> {});
    // A ScrollPane's content joins the scene only after CSS is applied.
    card.applyCss();
    all.getFirst().requestFocus();
  }

  public void close() {
    dialogs.overlay().close();
  }

  public void showProblems(List<Message> found) {
    problems.setText(found.stream().map(language::format).collect(Collectors.joining("\n")));
  }
}
