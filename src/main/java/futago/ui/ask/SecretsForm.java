package futago.ui.ask;

import futago.command.Secret;
import futago.text.Message;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.PasswordField;
import javafx.scene.layout.VBox;

/// A dialog that prompts for several passwords at once. A validation error appears at its field,
/// and the other fields keep their input.
public final class SecretsForm {

  private final Dialogs dialogs;
  private final VBox list = new VBox(10);
  private final List<Row> rows = new ArrayList<>();

  /// A password to prompt for.
  ///
  /// @param prompt the label of the field
  /// @param group the name of a group in which a blank field defaults to the group's first
  ///   password; empty for no group
  /// @param twice whether to ask twice, because a new password cannot be checked otherwise
  /// @param refused why the previous answer was rejected
  /// @param validator validates the input and returns the problem, if any
  public record SecretField(
      Message prompt,
      String group,
      boolean twice,
      Optional<Message> refused,
      Function<Secret, Optional<Message>> validator) {

    /// Creates a first-time request that belongs to no group.
    public static SecretField of(
        Message prompt, boolean twice, Function<Secret, Optional<Message>> validator) {
      return new SecretField(prompt, "", twice, Optional.empty(), validator);
    }
  }

  private record Row(
      SecretField wanted,
      List<PasswordField> fields,
      Label problem,
      Optional<Row> groupLeader,
      Consumer<Optional<Secret>> answer) {
    Secret typed() {
      String text = fields.getFirst().getText();
      return groupLeader
          .filter(_ -> text.isEmpty())
          .map(Row::typed)
          .orElseGet(() -> Secret.of(text));
    }

    Optional<Message> validate() {
      return fields.getFirst().getText().equals(fields.getLast().getText())
          ? wanted.validator().apply(typed())
          : Optional.of(Message.of("ui.open.password-differs"));
    }
  }

  SecretsForm(Dialogs dialogs) {
    this.dialogs = dialogs;
  }

  /// Adds a password to the form, opening the form if needed. Call on the JavaFX thread.
  ///
  /// @param answer receives the password, or empty if the user cancels
  void ask(Message title, SecretField wanted, Consumer<Optional<Secret>> answer) {
    Language language = dialogs.language();
    Optional<Row> groupLeader =
        rows.stream()
            .filter(row -> !wanted.group().isEmpty() && row.wanted().group().equals(wanted.group()))
            .findFirst();
    var fields = new ArrayList<>(List.of(field(language.format(wanted.prompt()))));
    groupLeader.ifPresent(_ -> fields.getFirst().setPromptText(language.format("ui.login.same")));
    if (wanted.twice()) {
      fields.add(field(language.format("ui.open.password-again")));
    }
    var row =
        new Row(wanted, fields, Widgets.wrappingLabel("", "field-problem"), groupLeader, answer);
    list.getChildren().add(row.problem());
    showProblem(row, wanted.refused());
    rows.add(row);
    if (rows.size() == 1) {
      fields.getFirst().setId("dialog-secret");
      Button go = Widgets.button(language.bind("ui.ok"), this::submit, "#secrets-ok", "primary");
      Button cancel =
          Widgets.button(
              language.bind("ui.cancel"),
              () -> {
                dialogs.overlay().close();
                end(false);
              });
      dialogs
          .overlay()
          .open(
              Dialogs.card(
                  Widgets.wrappingLabel(language.format(title), "dialog-title"), list, cancel, go),
              fields.getFirst(),
              () -> end(false));
    }
  }

  private PasswordField field(String name) {
    var field = new PasswordField();
    field.setAccessibleText(name);
    field.setOnAction(
        _ ->
            rows.stream()
                .flatMap(row -> row.fields().stream())
                .dropWhile(each -> !each.equals(field))
                .skip(1)
                .filter(each -> each.getText().isEmpty())
                .findFirst()
                .ifPresentOrElse(Node::requestFocus, this::submit));
    list.getChildren().add(new VBox(3, Widgets.wrappingLabel(name), field));
    return field;
  }

  private void showProblem(Row row, Optional<Message> why) {
    row.problem().setText(why.map(dialogs.language()::format).orElse(""));
    Widgets.setShown(row.problem(), why.isPresent());
  }

  private void submit() {
    rows.forEach(row -> showProblem(row, row.validate()));
    List<Row> wrong = rows.stream().filter(row -> row.problem().isVisible()).toList();
    if (wrong.isEmpty()) {
      dialogs.overlay().close();
      end(true);
    } else {
      wrong.forEach(row -> row.fields().forEach(PasswordField::clear));
      wrong.getFirst().fields().getFirst().requestFocus();
    }
  }

  private void end(boolean submitted) {
    rows.forEach(row -> row.answer().accept(Optional.of(row.typed()).filter(_ -> submitted)));
    rows.forEach(row -> row.fields().forEach(PasswordField::clear));
    rows.clear();
    list.getChildren().clear();
  }
}
