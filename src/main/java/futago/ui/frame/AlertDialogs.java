package futago.ui.frame;

import futago.command.Secret;
import futago.operation.build.AlertSecrets;
import futago.operation.build.AlertTrial;
import futago.operation.build.Site;
import futago.remote.RemoteException;
import futago.spec.AlertChannel;
import futago.spec.ClusterSpec;
import futago.ui.ask.LoginDialogs;
import futago.ui.ask.SecretsForm;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Prompts for the secrets of alert channels, except for URLs that were pasted into the form and
/// passwords that passed a test.
final class AlertDialogs {
  private final Map<String, String> environment;
  private final LoginDialogs dialogs;

  /// Full URLs and tested passwords by cluster and channel. They are never written to a file.
  private final Map<List<String>, Secret> remembered = new ConcurrentHashMap<>();

  AlertDialogs(Map<String, String> environment, LoginDialogs dialogs) {
    this.dialogs = dialogs;
    this.environment = environment;
  }

  /// Remembers the full URLs in a spec that comes from the form.
  void rememberPastedUrls(ClusterSpec typed) {
    typed
        .alerts()
        .channels()
        .forEach(channel ->
            channel.secretUrl().ifPresent(it -> remembered.put(key(typed, channel), it)));
  }

  private static List<String> key(ClusterSpec spec, AlertChannel channel) {
    return List.of(spec.name(), spec.firstNode().address(), channel.id());
  }

  /// Resolves the secrets from the form, the environment and the nodes. Blocks.
  AlertSecrets resolve(Site site) throws RemoteException, InterruptedException {
    ClusterSpec spec = site.survey().spec();
    return new AlertSecrets(
        site, environment, channel -> Optional.ofNullable(remembered.get(key(spec, channel))));
  }

  /// Returns the prompts for the secrets that are still missing. If the user cancels, the cluster
  /// still opens, but its plan stops at the alert steps.
  List<PlanSecrets.Prompt> prompts(ClusterSpec spec, AlertSecrets secrets) {
    return secrets.questions().stream().map(question -> prompt(spec, secrets, question)).toList();
  }

  private PlanSecrets.Prompt prompt(
      ClusterSpec spec, AlertSecrets secrets, AlertSecrets.Question question) {
    return new PlanSecrets.Prompt(
        SecretsForm.SecretField.of(question.prompt(), false, question::validate),
        typed -> {
          secrets.answer(question, typed);
          // An untested mail password could not be corrected if it were remembered, but a URL can,
          // in the form.
          if (question.channel().mail().isEmpty() && !typed.isEmpty()) {
            remembered.put(key(spec, question.channel()), typed);
          }
        });
  }

  /// Sends a test alert through some of the site's channels. Blocks.
  ///
  /// @return empty if the user cancels a prompt
  Optional<AlertTrial> test(Site site, List<AlertChannel> channels)
      throws RemoteException, InterruptedException {
    ClusterSpec spec = site.survey().spec();
    rememberPastedUrls(spec);
    AlertSecrets secrets = resolve(site);
    for (AlertSecrets.Question question : secrets.questions()) {
      if (channels.contains(question.channel())) {
        PlanSecrets.Prompt prompt = prompt(spec, secrets, question);
        List<Secret> answer = dialogs.ask(List.of(prompt.field()));
        if (answer.isEmpty()) {
          return Optional.empty();
        }
        prompt.answer().accept(answer.getFirst());
      }
    }
    AlertTrial trial = AlertTrial.send(spec.withChannels(channels), site.nodes(), secrets.known());
    for (AlertChannel channel : channels) {
      if (channel.mail().isPresent() && channel.hasSecret()) {
        remembered.compute(
            key(spec, channel),
            (_, _) -> trial.passed() ? secrets.known().get(channel.id()) : null);
      }
    }
    return Optional.of(trial);
  }
}
