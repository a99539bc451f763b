package futago.ui.settings;

import futago.text.Message;
import futago.ui.theme.Choice;
import futago.ui.theme.ChoiceField;
import futago.ui.theme.Scrolling;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.TextFormatter;
import javafx.scene.layout.VBox;

/// A text field with its label above and its validation message below.
final class FieldView extends VBox {
  /// Enough digits for any port or size.
  private static final String DIGITS = "[0-9]{0,9}";

  private final Form form;
  private final FormField field;
  private final TextField input;
  private final Label problem;
  private Optional<Message> hint = Optional.empty();

  /// @param name the label
  /// @param text the text to edit, which is the field's value or a part of it
  FieldView(Form form, FormField field, ObservableValue<String> name, StringProperty text) {
    super(3);
    this.form = form;
    this.field = field;
    ConnectModel model = form.model();
    input = Widgets.styled(new TextField(), field.id());
    problem = Widgets.wrappingLabel("", field.id() + "-problem", "field-problem");
    Label title = Widgets.label(name, "field-name");
    title.setLabelFor(input);
    title.setMinWidth(0);
    input.textProperty().bindBidirectional(text);
    if (field.kind() == FormField.Kind.NUMBER) {
      input.setTextFormatter(
          new TextFormatter<>(
              change -> change.getControlNewText().matches(DIGITS) ? change : null));
    } else if (AlertDraft.has(field)) {
      input.setTextFormatter(new TextFormatter<>(this::maskPastedUrl));
    }
    input.setMinWidth(0);
    input
        .textProperty()
        .addListener((_, _, _) -> {
          hint = Optional.empty();
          update();
        });
    input.accessibleTextProperty().bind(name);
    if (!field.prompt().isEmpty()) {
      // Gray alone does not set a placeholder apart from a value at the required contrast.
      input
          .promptTextProperty()
          .bind(form.language().bind("ui.connect.placeholder", Message.of(field.prompt())));
    }
    input
        .focusedProperty()
        .addListener((_, _, focused) -> {
          if (!focused) {
            model.visited(field);
          }
        });
    getChildren().addAll(title, input, problem);
    setMinWidth(0);
    form.language().observe(this::update, model.problems());
  }

  /// Makes a pasted URL replace the entire field, with its secret part removed before it is
  /// displayed.
  private TextFormatter.Change maskPastedUrl(TextFormatter.Change change) {
    String pasted = change.getText();
    String shown = pasted.contains("://") ? form.model().mask(field, pasted) : pasted;
    if (!shown.equals(pasted)) {
      change.setRange(0, change.getControlText().length());
      change.setText(shown);
      change.selectRange(shown.length(), shown.length());
    }
    return change;
  }

  /// Expands the enclosing sections, focuses the field and scrolls to it.
  void focus() {
    for (Node above = this; above != null; above = above.getParent()) {
      if (above instanceof Hideable part) {
        part.reveal();
      }
    }
    input.requestFocus();
    Scrolling.to(isVisible() ? this : getParent());
  }

  /// Focuses the field if it is visible.
  void focusInPlace() {
    input.requestFocus();
  }

  /// Focuses the field and shows why, until the user edits it.
  void focusWithHint(Message why) {
    hint = Optional.of(why);
    update();
    focus();
  }

  /// Adds a drop-down list.
  ///
  /// @param sources the values on which the choices depend
  void addChoices(Supplier<List<Choice>> choices, ObservableValue<?>... sources) {
    int index = getChildren().indexOf(input);
    getChildren().remove(index);
    getChildren().add(index, new ChoiceField(input, form.language(), choices, sources));
  }

  /// Detaches the validation message label so that the caller can place it elsewhere.
  Label detachProblemLabel() {
    getChildren().remove(problem);
    return problem;
  }

  FormField field() {
    return field;
  }

  private void update() {
    List<Message> wrong = form.model().problems().get().getOrDefault(field.path(), List.of());
    problem.setText(
        Stream.concat(wrong.stream(), hint.stream())
            .map(form.language()::format)
            .collect(Collectors.joining("\n")));
    Widgets.setShown(problem, !problem.getText().isEmpty());
    Widgets.toggleStyle(problem, "pointed", wrong.isEmpty());
    Widgets.toggleStyle(input, "wrong", !wrong.isEmpty());
    input.setAccessibleHelp(problem.getText());
  }
}
