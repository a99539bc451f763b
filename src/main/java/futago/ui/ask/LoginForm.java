package futago.ui.ask;

import futago.spec.InvalidSpecException;
import futago.spec.Problem;
import futago.spec.SshLogin;
import futago.spec.SshSpec;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;

/// A dialog that asks how to log in to one host. Use on the JavaFX thread only.
public final class LoginForm {
  private final Dialogs dialogs;
  private final Language language;
  private final VBox content = new VBox(6);
  private final Label problems = Widgets.wrappingLabel("", "#login-problems", "field-problem");
  private final TextField destination;
  private final TextField identity;
  private final TextField jump;

  /// @param purpose the message key of the text that says what the login is for
  public LoginForm(Dialogs dialogs, String purpose) {
    this.dialogs = dialogs;
    this.language = dialogs.language();
    content.getChildren().add(Widgets.wrappingLabel(language.bind(purpose), "dialog-text"));
    destination = addField("recover.form.destination", "#login-destination");
    identity = addField("recover.form.identity", "#login-identity");
    jump = addField("recover.form.jump", "#login-jump");
    content.getChildren().add(Widgets.showWhen(problems, problems.textProperty().isNotEmpty()));
  }

  private TextField addField(String key, String id) {
    TextField field = Widgets.styled(new TextField(), id);
    Label label = Widgets.wrappingLabel(language.bind(key));
    label.setLabelFor(field);
    field.accessibleTextProperty().bind(label.textProperty());
    content.getChildren().addAll(label, field);
    return field;
  }

  /// Shows the dialog with its earlier entries, until they are valid or the user cancels.
  ///
  /// @param title the message key of the title
  public void ask(String title, Consumer<SshSpec> answer) {
    Button agree =
        Widgets.button(language.bind("ui.ok"), () -> submit(answer), "#dialog-yes", "primary");
    agree.disableProperty().bind(destination.textProperty().map(String::isBlank));
    List.of(destination, identity, jump).forEach(field -> field.setOnAction(_ -> agree.fire()));
    Button cancel =
        Widgets.button(language.bind("ui.cancel"), dialogs.overlay()::close, "#dialog-no");
    problems.setText("");
    dialogs
        .overlay()
        .open(
            Dialogs.card(
                Widgets.wrappingLabel(language.bind(title), "dialog-title"),
                content,
                cancel,
                agree),
            destination,
            () -> {});
  }

  private void submit(Consumer<SshSpec> answer) {
    try {
      SshSpec login = SshLogin.parse(destination.getText(), entry(identity), entry(jump));
      dialogs.overlay().close();
      answer.accept(login);
    } catch (InvalidSpecException e) {
      problems.setText(
          e.problems().stream()
              .map(Problem::message)
              .map(language::format)
              .collect(Collectors.joining("\n")));
    }
  }

  private static Optional<String> entry(TextField field) {
    return Optional.of(field.getText().strip()).filter(text -> !text.isEmpty());
  }
}
