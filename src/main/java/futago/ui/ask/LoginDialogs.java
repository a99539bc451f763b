package futago.ui.ask;

import futago.command.Secret;
import futago.remote.ssh.ChangedHostKey;
import futago.remote.ssh.Credentials;
import futago.remote.ssh.HostKeyFile;
import futago.remote.ssh.HostKeyPolicy;
import futago.remote.ssh.SecretRequest;
import futago.remote.ssh.UnknownHostKey;
import futago.text.Message;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/// Shows the password and host key prompts of a connection, and blocks the connecting thread until
/// the user answers. The caller keeps the answers, in memory only.
public final class LoginDialogs implements Credentials, HostKeyPolicy {

  private final Dialogs dialogs;
  private final Language language;
  private final Executor fxExecutor;
  private final SecretsForm form;

  /// @param fxExecutor schedules a task on the JavaFX thread
  public LoginDialogs(Dialogs dialogs, Language language, Executor fxExecutor) {
    this.dialogs = dialogs;
    this.language = language;
    this.fxExecutor = fxExecutor;
    this.form = new SecretsForm(dialogs);
  }

  @Override
  public Optional<Secret> supply(SecretRequest request) {
    return supply(request, Optional.empty(), 0);
  }

  /// @param refused why the previous answer was rejected
  /// @param position the host's position in the cluster
  Optional<Secret> supply(SecretRequest request, Optional<Message> refused, int position) {
    String group = request.about().isEmpty() ? request.kind().name() : "";
    return ask(
            List.of(
                new SecretsForm.SecretField(
                    request.prompt(), group, false, refused, position, _ -> Optional.empty())))
        .stream()
        .findFirst();
  }

  /// Prompts for several secrets in one form and waits. Do not call on the JavaFX thread.
  ///
  /// @return the secrets in the order requested; empty if the user cancels
  public List<Secret> ask(List<SecretsForm.SecretField> all) {
    return ask(Message.of("ui.login.secret"), all);
  }

  /// Like [#ask(List)], with a title that says what the secrets are for.
  public List<Secret> ask(Message title, List<SecretsForm.SecretField> all) {
    List<CompletableFuture<Optional<Secret>>> answers =
        all.stream().map(_ -> new CompletableFuture<Optional<Secret>>()).toList();
    fxExecutor.execute(() -> {
      for (int i = 0; i < all.size(); i++) {
        form.ask(title, all.get(i), answers.get(i)::complete);
      }
    });
    return answers.stream().flatMap(answer -> answer.join().stream()).toList();
  }

  @Override
  public boolean accepts(UnknownHostKey key) {
    return wait(answer ->
        dialogs.ask(
            "ui.login.host-key",
            language.format(
                "ui.login.host-key.text",
                key.node(),
                key.host(),
                Integer.toString(key.port()),
                key.type(),
                key.fingerprint(),
                HostKeyFile.of(key.type())),
            "ui.login.host-key.trust",
            false,
            answer));
  }

  @Override
  public boolean replaces(ChangedHostKey key) {
    return wait(answer ->
        dialogs.askTyped(
            "hostkey.title",
            Widgets.wrappingLabel(language.format(key.warning()), "#changed-key", "dialog-text"),
            language.format(key.question()),
            key::isConfirmedBy,
            answer));
  }

  @Override
  public void onWarning(Message note) {
    warn("ui.login.warning", note);
  }

  /// Shows a warning without waiting for the user.
  ///
  /// @param title the message key of the title
  public void warn(String title, Message warning) {
    fxExecutor.execute(() -> dialogs.showMessage(title, language.format(warning)));
  }

  /// Shows a new backup key, waits, and returns whether the user typed it back. The key is masked
  /// at first because the window might be on a projector.
  public boolean showKey(String key, Predicate<String> matchesKey) {
    return wait(answer -> {
      Label shown =
          Widgets.label(key.replaceAll("[^-]", "•"), "#backup-key", "mono", "dialog-title");
      Button show =
          Widgets.button(
              language.bind("ui.backup.key.show"),
              () -> shown.setText(key),
              "#backup-key-show",
              "small");
      dialogs.askTyped(
          "ui.backup.key",
          new VBox(
              10,
              Widgets.wrappingLabel(language.format("backups.key.new"), "dialog-text"),
              Widgets.row(12, show, shown)),
          language.format("backups.key.type"),
          matchesKey,
          answer);
    });
  }

  private <T> T wait(Consumer<Consumer<T>> question) {
    var answer = new CompletableFuture<T>();
    fxExecutor.execute(() -> question.accept(answer::complete));
    return answer.join();
  }
}
