package futago.ui.connect;

import futago.text.Message;
import futago.ui.look.Parts;
import futago.ui.look.Scrolling;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.TextFormatter;
import javafx.scene.layout.VBox;

/// A field with its name above and, where something is wrong with it, that below.
final class FieldView extends VBox {
  /// More than any port or size has.
  private static final String DIGITS = "[0-9]{0,9}";

  private final Form form;
  private final FormField field;
  private final TextField input;
  private final Label problem;
  private Optional<Message> pointed = Optional.empty();

  /// @param name what it is called
  FieldView(Form form, FormField field, ObservableValue<String> name) {
    super(3);
    this.form = form;
    this.field = field;
    ConnectModel model = form.model();
    input = Parts.called(new TextField(), field.id());
    problem = Parts.words("", field.id() + "-problem", "field-problem");
    Label title = Parts.label(name, "field-name");
    title.setLabelFor(input);
    title.setMinWidth(0);
    input.textProperty().bindBidirectional(model.text(field));
    if (field.kind() == FormField.Kind.NUMBER) {
      input.setTextFormatter(
          new TextFormatter<>(
              change -> change.getControlNewText().matches(DIGITS) ? change : null));
    } else if (AlertDraft.has(field)) {
      input.setTextFormatter(new TextFormatter<>(this::hidden));
    }
    input.setMinWidth(0);
    input
        .textProperty()
        .addListener(
            (_, _, _) -> {
              pointed = Optional.empty();
              update();
            });
    input.accessibleTextProperty().bind(name);
    if (!field.prompt().isEmpty()) {
      input.promptTextProperty().bind(form.language().saying(field.prompt()));
    }
    input
        .focusedProperty()
        .addListener(
            (_, _, focused) -> {
              if (!focused) {
                model.visited(field);
              }
            });
    getChildren().addAll(title, input, problem);
    setMinWidth(0);
    form.language().follow(this::update, model.problems());
  }

  /// What is pasted takes the field whole, and never shows its secret.
  private TextFormatter.Change hidden(TextFormatter.Change change) {
    String pasted = change.getText();
    String shown = pasted.contains("://") ? form.model().hide(field, pasted) : pasted;
    if (!shown.equals(pasted)) {
      change.setRange(0, change.getControlText().length());
      change.setText(shown);
      change.selectRange(shown.length(), shown.length());
    }
    return change;
  }

  /// Gives it the focus.
  void focus() {
    for (Node above = this; above != null; above = above.getParent()) {
      if (above instanceof Fold fold) {
        fold.open();
      }
    }
    input.requestFocus();
    Scrolling.to(isVisible() ? this : getParent());
  }

  /// Says why the person was led here, until something else is typed.
  void point(Message why) {
    pointed = Optional.of(why);
    update();
    focus();
  }

  /// Takes what is wrong with it out of it, to be put elsewhere.
  Label problemApart() {
    getChildren().remove(problem);
    return problem;
  }

  /// The place of the spec that it is.
  FormField field() {
    return field;
  }

  private void update() {
    List<Message> wrong = form.model().problems().get().getOrDefault(field.path(), List.of());
    problem.setText(
        Stream.concat(wrong.stream(), pointed.stream())
            .map(form.language()::say)
            .collect(Collectors.joining("\n")));
    Parts.show(problem, !problem.getText().isEmpty());
    Parts.style(problem, "pointed", wrong.isEmpty());
    Parts.style(input, "wrong", !wrong.isEmpty());
    input.setAccessibleHelp(problem.getText());
  }
}
