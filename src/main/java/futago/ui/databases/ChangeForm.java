package futago.ui.databases;

import futago.cluster.catalog.Access;
import futago.command.Secret;
import futago.operation.database.AddDatabase;
import futago.operation.database.AddLogin;
import futago.operation.database.ChangePassword;
import futago.operation.database.NewPassword;
import futago.text.Message;
import futago.ui.theme.Language;
import futago.ui.theme.Segments;
import futago.ui.theme.Value;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.PasswordField;
import javafx.scene.control.TextField;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/// The input for an operation on a database or a login.
final class ChangeForm extends VBox {
  private final Language language;
  private final FlowPane fields = new FlowPane(12, 8);
  private final Label problem = Widgets.wrappingLabel("", "#form-problem", "field-problem");
  private final Button submit;

  private ChangeForm(Message title, Message note, Runnable cancel, Language language) {
    super(10);
    this.language = language;
    submit =
        Widgets.button(language.bind("databases.form.review"), () -> {}, "#form-submit", "primary");
    Widgets.setChildren(
        Widgets.styled(this, "#form", "card", "catalog-card"),
        Widgets.wrappingLabel(language.bindText(() -> language.format(title)), "notice-title"),
        Widgets.wrappingLabel(language.bindText(() -> language.format(note)), "remedy"),
        fields,
        Widgets.showWhen(problem, problem.textProperty().isNotEmpty()),
        Widgets.row(
            8,
            Widgets.spacer(),
            Widgets.button(language.bind("ui.cancel"), cancel, "#form-cancel"),
            submit));
  }

  static ChangeForm addDatabase(DatabasesModel model, Runnable cancel, Language language) {
    String title = "databases.add-database";
    var form =
        new ChangeForm(Message.of(title), Message.of("databases.form.database"), cancel, language);
    TextField name = form.add("databases.column.database", new TextField(), "#form-name");
    TextField owner = form.add("databases.column.owner", new TextField(), "#form-owner");
    owner.promptTextProperty().bind(name.textProperty());
    form.submitWithPassword(password ->
        model.propose(title, new AddDatabase(name.getText(), owner.getText(), password)));
    return form;
  }

  static ChangeForm addLogin(DatabasesModel model, Runnable cancel, Language language) {
    String title = "databases.add-login";
    var form =
        new ChangeForm(Message.of(title), Message.of("databases.form.login"), cancel, language);
    TextField name = form.add("databases.column.login", new TextField(), "#form-name");
    var database = new Value<>(model.spec().postgresql().access().usedDatabase());
    form.add(
        "databases.column.database",
        Parts.chooser(database, model::databaseNames, database::set, "#form-database"));
    var access = new Value<>(Access.READ_ONLY);
    form.add(
        "databases.column.access",
        Widgets.styled(
            Segments.of(
                List.of(Access.READ_ONLY, Access.READ_WRITE),
                each -> language.bindText(() -> language.format(each.describe())),
                access,
                access::set),
            "#form-access"));
    form.submitWithPassword(password ->
        model.propose(
            title,
            new AddLogin(
                name.getText(), database.get(), access.get() == Access.READ_ONLY, password)));
    return form;
  }

  static ChangeForm changePassword(
      DatabasesModel model, String login, Runnable cancel, Language language) {
    String title = "databases.change-password";
    var form =
        new ChangeForm(
            Message.of(title), Message.of("databases.password", login), cancel, language);
    form.submitWithPassword(password -> model.propose(title, new ChangePassword(login, password)));
    return form;
  }

  void focus() {
    lookup(".text-field").requestFocus();
  }

  /// The operation validates the password, because it knows whether one is needed.
  private void submitWithPassword(Consumer<NewPassword> propose) {
    PasswordField first = add("databases.form.password", new PasswordField(), "#form-password");
    PasswordField second = add("ui.open.password-again", new PasswordField(), "#form-again");
    submit.setOnAction(_ -> {
      boolean isSame = first.getText().equals(second.getText());
      problem.setText(isSame ? "" : language.format("ui.open.password-differs"));
      if (isSame) {
        Secret password = Secret.of(first.getText());
        propose.accept(_ -> password);
      } else {
        first.clear();
        second.clear();
        first.requestFocus();
      }
    });
  }

  private <T extends TextField> T add(String name, T input, String id) {
    input.setOnAction(_ -> submit.fire());
    add(name, Widgets.styled(input, id));
    return input;
  }

  private void add(String name, Node input) {
    input.accessibleTextProperty().bind(language.bind(name));
    fields.getChildren().add(new VBox(3, Widgets.label(language.bind(name), "field-name"), input));
  }
}
