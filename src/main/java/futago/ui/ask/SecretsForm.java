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
  /// @param position the host's position in the cluster, which orders the fields
  /// @param validator validates the input and returns the problem, if any
  public record SecretField(
      Message prompt,
      String group,
      boolean twice,
      Optional<Message> refused,
      int position,
      Function<Secret, Optional<Message>> validator) {

    /// Creates a request that keeps the order in which it is made.
    public SecretField(
        Message prompt,
        String group,
        boolean twice,
        Optional<Message> refused,
        Function<Secret, Optional<Message>> validator) {
      this(prompt, group, twice, refused, 0, validator);
    }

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
      Consumer<Optional<Secret>> answer) {}

  SecretsForm(Dialogs dialogs) {
    this.dialogs = dialogs;
  }

  /// Adds a password to the form, opening the form if needed. Call on the JavaFX thread.
  ///
  /// @param answer receives the password, or empty if the user cancels
  void ask(Message title, SecretField wanted, Consumer<Optional<Secret>> answer) {
    Language language = dialogs.language();
    var fields = new ArrayList<>(List.of(field(language.format(wanted.prompt()))));
    if (wanted.twice()) {
      fields.add(field(language.format("ui.open.password-again")));
    }
    var row = new Row(wanted, fields, Widgets.wrappingLabel("", "field-problem"), answer);
    showProblem(row, wanted.refused());
    add(row);
    if (rows.size() == 1) {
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

  /// Hosts answer in any order, so the rows are sorted, but never once the user has begun to type.
  private void add(Row row) {
    boolean untouched =
        rows.stream().flatMap(each -> each.fields().stream()).allMatch(it -> it.getLength() == 0);
    List<Row> above =
        rows.stream()
            .takeWhile(each -> !untouched || each.wanted().position() <= row.wanted().position())
            .toList();
    var parts = new ArrayList<Node>();
    row.fields()
        .forEach(it -> parts.add(new VBox(3, Widgets.wrappingLabel(it.getAccessibleText()), it)));
    parts.add(row.problem());
    int index = above.isEmpty() ? 0 : list.getChildren().indexOf(above.getLast().problem()) + 1;
    list.getChildren().addAll(index, parts);
    rows.add(above.size(), row);
    for (Row each : rows) {
      PasswordField field = each.fields().getFirst();
      field.setId(each.equals(rows.getFirst()) ? "dialog-secret" : null);
      field.setPromptText(
          groupLeader(each).isPresent() ? dialogs.language().format("ui.login.same") : "");
    }
    if (above.isEmpty()) {
      row.fields().getFirst().requestFocus();
    }
  }

  /// Returns the earlier row whose password applies if this row is left blank.
  private Optional<Row> groupLeader(Row row) {
    String group = row.wanted().group();
    return rows.stream()
        .takeWhile(each -> !each.equals(row))
        .filter(each -> !group.isEmpty() && each.wanted().group().equals(group))
        .findFirst();
  }

  private Secret typed(Row row) {
    String text = row.fields().getFirst().getText();
    return groupLeader(row)
        .filter(_ -> text.isEmpty())
        .map(this::typed)
        .orElseGet(() -> Secret.of(text));
  }

  private Optional<Message> validate(Row row) {
    return row.fields().getFirst().getText().equals(row.fields().getLast().getText())
        ? row.wanted().validator().apply(typed(row))
        : Optional.of(Message.of("ui.open.password-differs"));
  }

  private PasswordField field(String name) {
    var field = new PasswordField();
    field.setAccessibleText(name);
    field.setOnAction(_ ->
        rows.stream()
            .flatMap(row -> row.fields().stream())
            .dropWhile(each -> !each.equals(field))
            .skip(1)
            .filter(each -> each.getText().isEmpty())
            .findFirst()
            .ifPresentOrElse(Node::requestFocus, this::submit));
    return field;
  }

  private void showProblem(Row row, Optional<Message> why) {
    row.problem().setText(why.map(dialogs.language()::format).orElse(""));
    Widgets.setShown(row.problem(), why.isPresent());
  }

  private void submit() {
    rows.forEach(row -> showProblem(row, validate(row)));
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
    rows.forEach(row -> row.answer().accept(Optional.of(typed(row)).filter(_ -> submitted)));
    rows.forEach(row -> row.fields().forEach(PasswordField::clear));
    rows.clear();
    list.getChildren().clear();
  }
}
