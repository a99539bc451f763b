package futago.ui.frame;

import futago.command.Secret;
import futago.engine.RunOptions;
import futago.operation.SecretResolver;
import futago.operation.build.FencingSecrets;
import futago.operation.build.PostgresPassword;
import futago.operation.build.Site;
import futago.spec.NodeSpec;
import futago.text.Message;
import futago.ui.ask.LoginDialogs;
import futago.ui.ask.SecretsForm;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Collects the passwords that a plan needs from the environment, and prompts for the rest in one
/// form.
final class PlanSecrets {

  private final Map<String, String> environment;
  private final LoginDialogs dialogs;

  /// Database passwords by file, role and cluster, so that returning to the form does not prompt
  /// again.
  private final Map<Object, Secret> chosen = new ConcurrentHashMap<>();

  /// @param fencingSecrets the fence device passwords by node name
  record Given(Secret postgres, Map<String, Secret> fencingSecrets) {}

  /// A secret without which the cluster can still be opened.
  ///
  /// @param answer receives the input, unless the user cancels
  record Prompt(SecretsForm.SecretField field, Consumer<Secret> answer) {}

  PlanSecrets(Map<String, String> environment, LoginDialogs dialogs) {
    this.environment = environment;
    this.dialogs = dialogs;
  }

  /// Returns the resolver for the secrets of operations, which prompts for one at a time.
  SecretResolver resolver() {
    return new SecretResolver(
        environment,
        (question, rejection) ->
            dialogs
                .ask(
                    List.of(
                        new SecretsForm.SecretField(
                            question, "", false, rejection, _ -> Optional.empty())))
                .stream()
                .findFirst());
  }

  /// Collects the passwords. Blocks while the dialog is open.
  ///
  /// @param optional further secrets to prompt for in the same dialog
  Given of(Site site, Optional<Path> file, List<Prompt> optional)
      throws ClusterConnector.NotOpenedException {
    String role = PostgresPassword.role(site);
    Object key = List.of(file, role, site.survey().spec().name());
    Optional<Secret> postgres =
        PostgresPassword.given(environment).or(() -> Optional.ofNullable(chosen.get(key)));
    Map<String, Secret> fencingSecrets = FencingSecrets.given(site, environment);
    List<Message> problems =
        Stream.concat(
                postgres.flatMap(given -> validate(given, site)).stream(),
                fencingSecrets.values().stream()
                    .flatMap(given -> FencingSecrets.validate(given).stream()))
            .toList();
    if (!problems.isEmpty()) {
      throw new ClusterConnector.NotOpenedException(problems);
    }

    var wanted = new ArrayList<SecretsForm.SecretField>();
    boolean asks = postgres.isEmpty() && PostgresPassword.isNeeded(site, RunOptions.defaults());
    if (asks) {
      wanted.add(
          SecretsForm.SecretField.of(
              Message.of("ui.open.password", role), true, typed -> validate(typed, site)));
    }
    List<NodeSpec> missing = FencingSecrets.missing(site, RunOptions.defaults(), fencingSecrets);
    for (NodeSpec node : missing) {
      Message prompt =
          Message.of("ui.open.switch", node.name(), node.fencing().orElseThrow().agent());
      wanted.add(
          new SecretsForm.SecretField(
              prompt, "switch", false, Optional.empty(), FencingSecrets::validate));
    }
    int required = wanted.size();
    optional.forEach(prompt -> wanted.add(prompt.field()));
    Message title = Message.of("ui.open.secrets", site.survey().spec().name());
    Deque<Secret> answers = new ArrayDeque<>(dialogs.ask(title, wanted));
    if (answers.size() < required) {
      throw new ClusterConnector.NotOpenedException(List.of());
    }
    if (asks) {
      postgres = Optional.of(answers.removeFirst());
      chosen.put(key, postgres.get());
    }
    missing.forEach(node -> fencingSecrets.put(node.name(), answers.removeFirst()));
    if (!answers.isEmpty()) {
      optional.forEach(prompt -> prompt.answer().accept(answers.removeFirst()));
    }
    return new Given(postgres.orElse(PostgresPassword.UNKNOWN), fencingSecrets);
  }

  private static Optional<Message> validate(Secret password, Site site) {
    return password.isEmpty()
        ? Optional.of(Message.of("ui.open.password-empty"))
        : PostgresPassword.validate(password, site, RunOptions.defaults());
  }
}
