package futago.stage.alert;

import futago.command.Content;
import futago.command.Run;
import futago.command.Secret;
import futago.command.Shell;
import futago.command.Template;
import futago.spec.AlertChannel;
import futago.spec.ClusterSpec;
import futago.text.Message;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The commands that send a test alert from a host on which nothing is installed yet.
public record TrialCommands(ClusterSpec spec) {
  /// The message key of the obstacle that the build removes.
  public static final String NO_CURL = "alerts.trial.no-curl";

  /// Returns the command whose output [#obstacle] evaluates.
  public Run checkCurl() {
    return Run.script(AlertSteps.CURL.script());
  }

  /// Returns why a host cannot send yet, and what to do about it.
  public Optional<Message> obstacle(String node, String curl) {
    if (!curl.contains("Protocols: ")) {
      return Optional.of(Message.of(NO_CURL, node));
    }
    boolean mail = spec.alerts().channels().stream().anyMatch(each -> each.mail().isPresent());
    return Optional.of(Message.of("alerts.no-smtp", node))
        .filter(_ -> mail && !curl.contains(" smtps"));
  }

  /// Returns the command that sends the alert through every channel and prints their states.
  ///
  /// @param secrets by channel ID; must include every channel that has a secret
  public Run send(String node, Map<String, Secret> secrets) {
    String script =
        Template.render(
            "scripts/alert-trial.sh",
            Map.of("node", Shell.quote(node), "program", new AlertFiles(spec).sendingParts()));
    String lines =
        spec.alerts().channels().stream()
            .filter(AlertChannel::hasSecret)
            .map(AlertChannel::id)
            .map(id ->
                id + " " + new String(secrets.get(id).reveal(), StandardCharsets.UTF_8) + "\n")
            .collect(Collectors.joining());
    return Run.asRoot("bash", "-c", script)
        .withInput(new Content.Confidential(Secret.of(lines + "end .\n")));
  }
}
