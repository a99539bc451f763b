package futago.ui.ask;

import futago.spec.InvalidSpecException;
import futago.spec.Problem;
import futago.spec.SshLogin;
import futago.spec.SshSpec;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// A dialog that asks how to log in to one host. Use on the JavaFX thread only.
public final class LoginForm {
  private final TextForm form;
  private final Supplier<String> destination;
  private final Supplier<Optional<String>> identity;
  private final Supplier<Optional<String>> jump;

  /// @param purpose the message key of the text that says what the login is for
  public LoginForm(Dialogs dialogs, String purpose) {
    form = new TextForm(dialogs, purpose);
    destination = form.required("recover.form.destination", "#login-destination");
    identity = form.optional("recover.form.identity", "#login-identity");
    jump = form.optional("recover.form.jump", "#login-jump");
  }

  /// Shows the dialog with its earlier entries, until they are valid or the user cancels.
  ///
  /// @param title the message key of the title
  public void ask(String title, Consumer<SshSpec> answer) {
    form.open(title, () -> submit(answer));
  }

  private void submit(Consumer<SshSpec> answer) {
    try {
      SshSpec login = SshLogin.parse(destination.get(), identity.get(), jump.get());
      form.close();
      answer.accept(login);
    } catch (InvalidSpecException e) {
      form.showProblems(e.problems().stream().map(Problem::message).toList());
    }
  }
}
