package futago.cli.ask;

import futago.cli.context.Cli;
import futago.cluster.reading.ClusterNodes;
import futago.cluster.reading.NodeAccess;
import futago.command.Secret;
import futago.remote.ssh.ChangedHostKey;
import futago.remote.ssh.Credentials;
import futago.remote.ssh.EnvironmentCredentials;
import futago.remote.ssh.HostKeyFile;
import futago.remote.ssh.HostKeyPolicy;
import futago.remote.ssh.NodeConnector;
import futago.remote.ssh.SecretRequest;
import futago.remote.ssh.UnknownHostKey;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.text.Message;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Prompts for SSH credentials and host key approval. Both nodes connect concurrently, so the
/// prompts are serialized. Without a terminal, it records which nodes needed a prompt.
public final class LoginPrompts implements Credentials, HostKeyPolicy {
  private final Cli cli;
  private final boolean acceptHostKeys;
  private final Optional<List<String>> confirmedKeys;
  private final Map<String, Answer> answers = new HashMap<>();
  private final Set<String> unanswered = new HashSet<>();

  private record Answer(String node, Secret secret) {}

  /// Creates prompts that reject every changed host key.
  public LoginPrompts(Cli cli, boolean acceptHostKeys) {
    this(cli, acceptHostKeys, Optional.empty());
  }

  private LoginPrompts(Cli cli, boolean acceptHostKeys, Optional<List<String>> confirmedKeys) {
    this.cli = cli;
    this.acceptHostKeys = acceptHostKeys;
    this.confirmedKeys = confirmedKeys;
  }

  /// Returns prompts that also let the user replace a changed host key.
  ///
  /// @param confirmed the values of `--confirm`, each of which can be a whole fingerprint
  public LoginPrompts replacingKeys(List<String> confirmed) {
    return new LoginPrompts(cli, acceptHostKeys, Optional.of(confirmed));
  }

  /// Returns connections to the hosts that log in with the environment's credentials or these
  /// prompts. No host is contacted yet.
  public ClusterNodes connectOnDemand(ClusterSpec spec) {
    return new ClusterNodes(spec, access());
  }

  /// Returns how to log in to any host, with the environment's credentials or these prompts.
  public Function<NodeSpec, NodeAccess> access() {
    NodeConnector connector = cli.context().connector();
    connector.prepare();
    Credentials credentials = new EnvironmentCredentials(cli.context().environment()).orElse(this);
    return node -> () -> connector.connect(node, credentials, this);
  }

  @Override
  public synchronized Optional<Secret> supply(SecretRequest request) {
    if (cli.context().prompter().isEmpty()) {
      unanswered.add(request.node());
      return Optional.empty();
    }
    Optional<Answer> earlier =
        Optional.ofNullable(answers.get(answerKey(request))).filter(_ -> !request.isOneTime());
    String question = cli.texts().format(request.prompt());
    String hint = earlier.map(answer -> " " + cli.text("cli.ask.same", answer.node())).orElse("");
    Optional<Secret> typed = cli.context().prompter().get().secret(question + hint + ": ");
    Optional<Secret> secret =
        typed.filter(Secret::isEmpty).isPresent() && earlier.isPresent()
            ? earlier.map(Answer::secret)
            : typed;
    secret.ifPresent(known -> answers.put(answerKey(request), new Answer(request.node(), known)));
    return secret;
  }

  /// Returns the key under which an answer is remembered. Most users have the same password on both
  /// hosts, so the answer for the same account on one host is offered for the other. It is never
  /// sent without asking.
  private static String answerKey(SecretRequest request) {
    String login = request.login();
    int at = login.indexOf('@');
    return request.kind() + " " + (at < 0 ? login : login.substring(0, at)) + " " + request.about();
  }

  @Override
  public synchronized boolean accepts(UnknownHostKey key) {
    if (acceptHostKeys) {
      cli.report("cli.host-key.accepted", key.node(), key.host(), key.type(), key.fingerprint());
      return true;
    }
    if (cli.context().prompter().isEmpty()) {
      return false;
    }
    cli.report(
        "cli.host-key.unknown",
        key.node(),
        key.host(),
        Integer.toString(key.port()),
        key.type(),
        key.fingerprint(),
        HostKeyFile.of(key.type()));
    String answer =
        cli.context().prompter().get().line(cli.text("cli.host-key.question") + " ").orElse("");
    return answer.strip().equalsIgnoreCase("yes") || answer.strip().equals(key.fingerprint());
  }

  @Override
  public synchronized boolean replaces(ChangedHostKey key) {
    if (confirmedKeys.isEmpty()) {
      return false;
    }
    if (confirmedKeys.get().contains(key.fingerprint())) {
      return true;
    }
    if (cli.context().prompter().isEmpty()) {
      return false;
    }
    cli.err(cli.texts().format(key.warning()));
    return cli.context()
        .prompter()
        .get()
        .line(cli.texts().format(key.question()) + " ")
        .filter(key::isConfirmedBy)
        .isPresent();
  }

  @Override
  public void onWarning(Message note) {
    cli.err(cli.texts().format(note));
  }

  /// Whether a node needed a secret while no terminal was available.
  public synchronized boolean wereUnansweredFor(String node) {
    return unanswered.contains(node);
  }
}
