package futago.ui.frame;

import futago.command.Secret;
import futago.operation.build.AlertSecrets;
import futago.operation.build.Site;
import futago.remote.RemoteException;
import futago.spec.AlertChannel;
import futago.spec.ClusterSpec;
import futago.ui.ask.SecretsForm;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Prompts for the secrets of alert channels, except for URLs that were pasted into the form.
final class AlertDialogs {
  private final Map<String, String> environment;

  /// Full URLs by cluster and channel. They are never written to a file.
  private final Map<List<String>, Secret> pasted = new ConcurrentHashMap<>();

  AlertDialogs(Map<String, String> environment) {
    this.environment = environment;
  }

  /// Remembers the full URLs in a spec that comes from the form.
  void rememberPastedUrls(ClusterSpec typed) {
    typed
        .alerts()
        .channels()
        .forEach(
            channel -> channel.secretUrl().ifPresent(it -> pasted.put(key(typed, channel), it)));
  }

  private static List<String> key(ClusterSpec spec, AlertChannel channel) {
    return List.of(spec.name(), spec.act().address(), channel.id());
  }

  /// Resolves the secrets from the form, the environment and the nodes. Blocks.
  AlertSecrets resolve(Site site) throws RemoteException, InterruptedException {
    ClusterSpec spec = site.survey().spec();
    return new AlertSecrets(
        site, environment, channel -> Optional.ofNullable(pasted.get(key(spec, channel))));
  }

  /// Returns the prompts for the secrets that are still missing. If the user cancels, the cluster
  /// still opens, but its plan stops at the alert steps.
  List<PlanSecrets.Prompt> prompts(ClusterSpec spec, AlertSecrets secrets) {
    return secrets.questions().stream()
        .map(
            question ->
                new PlanSecrets.Prompt(
                    SecretsForm.SecretField.of(question.prompt(), false, question::validate),
                    typed -> {
                      secrets.answer(question, typed);
                      // A remembered mail password could not be corrected, but a URL can, in the
                      // form.
                      if (question.channel().mail().isEmpty() && !typed.isEmpty()) {
                        pasted.put(key(spec, question.channel()), typed);
                      }
                    }))
        .toList();
  }
}
