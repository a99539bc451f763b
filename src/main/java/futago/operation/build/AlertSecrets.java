package futago.operation.build;

import futago.cluster.reading.AlertStatusQuery;
import futago.command.Run;
import futago.command.Secret;
import futago.operation.SecretResolver;
import futago.platform.program.AlertProgram;
import futago.platform.program.MailLoginCause;
import futago.remote.CommandResult;
import futago.remote.RemoteException;
import futago.spec.AlertChannel;
import futago.spec.NodeSpec;
import futago.spec.RetiredService;
import futago.spec.WebhookUrl;
import futago.stage.alert.AlertFiles;
import futago.text.Message;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Resolves the passwords and secret URLs of a cluster's notification channels. The sources are, in
/// order: the environment, `cluster.json`, the nodes and the user. The user is also prompted if a
/// server rejects the secret that the nodes have.
public final class AlertSecrets {
  /// The prefix of the environment variables for these secrets. The suffix is the channel's 1-based
  /// position.
  public static final String VARIABLE = "FUTAGO_ALERT_";

  private static final String READ =
      "for each in \"$1\"/*; do [ ! -e \"$each\" ] || { printf 'secret %s ' \"${each##*/}\" && cat"
          + " \"$each\"; } || exit; done\n"
          + AlertProgram.STATE;

  private static final Set<String> CURED_BY_ANOTHER_SECRET =
      Set.of(MailLoginCause.WRONG_PASSWORD, MailLoginCause.APP_PASSWORD, "alerts.cause.refused");

  private final Map<String, Secret> fresh = new HashMap<>();
  private final Map<String, Secret> found = new HashMap<>();
  private final List<Question> questions = new ArrayList<>();

  /// A secret that the user must be prompted for.
  ///
  /// @param variable the environment variable that could supply it
  /// @param needed whether an answer is required, because there is no existing secret to keep
  /// @param given the invalid value of that variable, if any
  public record Question(
      AlertChannel channel, String variable, boolean needed, Optional<Secret> given) {
    public Message prompt() {
      Message what =
          channel
              .mail()
              .map(mail -> Message.of("alerts.ask.password", mail.user().orElseThrow(), mail.by()))
              .orElse(Message.of("alerts.ask.address", channel.displayName()));
      return needed ? what : Message.of("alerts.ask.again", what);
    }

    /// Returns the reason why the input is invalid, if it is. Empty input keeps the secret that the
    /// nodes have, unless an answer is required.
    public Optional<Message> validate(Secret typed) {
      return (typed.isEmpty() && !needed) || normalize(channel, typed).isPresent()
          ? Optional.empty()
          : Optional.of(
              channel.mail().isPresent()
                  ? Message.of("alerts.bad.password")
                  : Message.of("alerts.bad.address", channel.to().replace("/...", "/")));
    }
  }

  /// Reads the existing secrets from the nodes.
  public AlertSecrets(Site site, Map<String, String> environment)
      throws RemoteException, InterruptedException {
    this(site, environment, _ -> Optional.empty());
  }

  /// Reads the existing secrets from the nodes.
  ///
  /// @param typed the secrets that the user has already entered, which take precedence
  public AlertSecrets(
      Site site, Map<String, String> environment, Function<AlertChannel, Optional<Secret>> typed)
      throws RemoteException, InterruptedException {
    List<AlertChannel> channels = site.survey().spec().alerts().channels();
    var outputs = new ArrayList<String>();
    for (NodeSpec node : site.survey().spec().nodes()) {
      outputs.add(channels.isEmpty() || !site.survey().alerting() ? "" : read(site, node));
    }
    for (int at = 0; at < channels.size(); at++) {
      AlertChannel channel = channels.get(at);
      String variable = VARIABLE + (at + 1);
      Optional<Secret> given =
          typed.apply(channel).or(() -> SecretResolver.given(environment, variable));
      if (channel.hasSecret()) {
        find(channel, variable, given, outputs);
      }
    }
  }

  /// Reads a node's secrets and alert state. A failure yields no secrets, so the user is prompted
  /// instead.
  private static String read(Site site, NodeSpec node)
      throws RemoteException, InterruptedException {
    CommandResult result = site.nodes().get(node.name()).run(Run.script(READ, AlertFiles.SECRETS));
    return result.succeeded() ? result.output() : "";
  }

  private void find(
      AlertChannel channel, String variable, Optional<Secret> given, List<String> outputs) {
    String start = "secret " + channel.id() + " ";
    List<Secret> held =
        outputs.stream()
            .flatMap(String::lines)
            .filter(line -> line.startsWith(start))
            .flatMap(line -> normalize(channel, Secret.of(line.substring(start.length()))).stream())
            .toList();
    Optional<Secret> own =
        given.isPresent() ? normalize(channel, given.get()) : channel.secretUrl();
    Optional<Secret> wanted = Stream.concat(own.stream(), held.stream()).findFirst();
    wanted.ifPresent(it -> found.put(channel.id(), it));
    wanted.filter(it -> !held.equals(List.of(it, it))).ifPresent(it -> fresh.put(channel.id(), it));
    // No other URL of a retired connector would work either.
    boolean refused =
        !RetiredService.of(channel).equals(Optional.of(RetiredService.TEAMS_CONNECTOR))
            && outputs.stream()
                .flatMap(output -> AlertStatusQuery.failure(channel, output).stream())
                .anyMatch(failure -> CURED_BY_ANOTHER_SECRET.contains(failure.cause()));
    if (own.isEmpty() && (given.isPresent() || wanted.isEmpty() || refused)) {
      questions.add(new Question(channel, variable, given.isPresent() || wanted.isEmpty(), given));
    }
  }

  /// Validates and normalizes a secret. A URL must point to the server that `cluster.json` names.
  private static Optional<Secret> normalize(AlertChannel channel, Secret typed) {
    if (channel.mail().isPresent()) {
      return Optional.of(typed)
          .filter(it -> !it.isEmpty() && text(it).matches("\\P{Cntrl}{1,1000}"));
    }
    return WebhookUrl.parse(text(typed), channel.kind() == AlertChannel.Kind.NTFY)
        .filter(address -> address.redacted().equals(channel.to()))
        .flatMap(WebhookUrl::secretUrl);
  }

  private static String text(Secret secret) {
    return new String(secret.reveal(), StandardCharsets.UTF_8);
  }

  /// Obtains the answers to all questions.
  ///
  /// @return the required secrets that remain unknown, each with the problem of its last value, if
  ///   it had one
  public Map<Question, Optional<Message>> resolve(SecretResolver resolver)
      throws InterruptedException {
    var unresolved = new LinkedHashMap<Question, Optional<Message>>();
    for (Question question : questions) {
      switch (resolver.resolve(
          new SecretResolver.Need(question.variable(), question.prompt(), question::validate))) {
        case SecretResolver.Found(Secret secret) -> answer(question, secret);
        case SecretResolver.Invalid(Message problem) ->
            unresolved.put(question, Optional.of(problem));
        case SecretResolver.Missing() -> unresolved.put(question, Optional.empty());
      }
    }
    unresolved.keySet().removeIf(question -> !question.needed());
    return unresolved;
  }

  /// Returns the secrets that the user must be prompted for.
  public List<Question> questions() {
    return List.copyOf(questions);
  }

  /// Accepts input that has passed validation.
  public void answer(Question question, Secret typed) {
    normalize(question.channel(), typed)
        .ifPresent(secret -> fresh.put(question.channel().id(), secret));
  }

  /// Returns all known secrets by channel ID, including those that the nodes already have.
  public Map<String, Secret> known() {
    var all = new HashMap<>(found);
    all.putAll(fresh);
    return Map.copyOf(all);
  }

  /// Returns the secrets to deploy to the nodes, by channel ID.
  public Map<String, Secret> fresh() {
    return Map.copyOf(fresh);
  }
}
