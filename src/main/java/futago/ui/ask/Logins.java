package futago.ui.ask;

import futago.command.Secret;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.remote.ssh.Credentials;
import futago.remote.ssh.EnvironmentCredentials;
import futago.remote.ssh.HostKeyPolicy;
import futago.remote.ssh.NodeConnector;
import futago.remote.ssh.SecretRequest;
import futago.remote.ssh.UnknownHostKey;
import futago.spec.NodeSpec;
import futago.text.Message;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/// Logs in to hosts, prompting the user if needed. Each password is cached in memory until the
/// window closes; only a rejected one is prompted for again. Do not call on the JavaFX thread.
public final class Logins {

  private static final Set<String> MISTYPED =
      Set.of(
          "remote.password-wrong",
          "remote.passphrase-wrong",
          "remote.answer-wrong",
          "remote.sudo-password-wrong");

  private final NodeConnector connector;
  private final Credentials environment;
  private final LoginDialogs dialogs;
  private final Map<Object, CompletableFuture<Optional<Secret>>> cache = new ConcurrentHashMap<>();

  /// Notices from background connections, held until the next interactive login.
  private final Queue<Message> pendingNotices = new ConcurrentLinkedQueue<>();

  public Logins(NodeConnector connector, Map<String, String> environment, LoginDialogs dialogs) {
    this.connector = connector;
    this.environment = new EnvironmentCredentials(environment);
    this.dialogs = dialogs;
  }

  /// Connects, prompting for passwords and for unknown or changed host keys.
  public RemoteNode connect(NodeSpec node) throws RemoteException {
    return connect(node, 0);
  }

  /// Connects to one of several hosts that might prompt at the same time.
  ///
  /// @param position the host's position in the cluster, which orders the password dialog
  public RemoteNode connect(NodeSpec node, int position) throws RemoteException {
    return connect(node, position, dialogs);
  }

  private RemoteNode connect(NodeSpec node, int position, HostKeyPolicy hostKeys)
      throws RemoteException {
    Stream.generate(pendingNotices::poll).takeWhile(Objects::nonNull).forEach(dialogs::onWarning);
    var attempt = new Attempt(node, position);
    while (true) {
      try {
        return connector.connect(node, attempt, hostKeys);
      } catch (RemoteException e) {
        if (!MISTYPED.contains(e.userMessage().key()) || !attempt.forget(e)) {
          // If the user cancels a retry, report the earlier rejection, which lists other possible
          // causes.
          throw attempt.refused.orElse(e);
        }
      }
    }
  }

  /// Like [#connect(NodeSpec, int)], for a connection that a status poll might open. It rejects a
  /// changed host key without asking.
  public RemoteNode connectOnDemand(NodeSpec node, int position) throws RemoteException {
    return connect(node, position, dialogs.withoutReplacing());
  }

  /// Connects without prompting, using SSH keys and the passwords cached for this host.
  public RemoteNode connectWithoutPrompts(NodeSpec node) throws RemoteException {
    return connector.connect(
        node,
        request -> knownSecret(node, request),
        new HostKeyPolicy() {
          @Override
          public boolean accepts(UnknownHostKey key) {
            return false;
          }

          @Override
          public void onWarning(Message note) {
            pendingNotices.add(note);
          }
        });
  }

  /// Whether the user has typed an SSH password for this host.
  public boolean usedPassword(NodeSpec node) {
    return cache.keySet().stream()
        .anyMatch(key ->
            key instanceof List<?> parts
                && parts.subList(0, 2).equals(List.of(node.ssh().host(), node.ssh().port()))
                && parts.contains(SecretRequest.Kind.SSH_PASSWORD));
  }

  private Optional<Secret> knownSecret(NodeSpec node, SecretRequest request) {
    return Optional.ofNullable(cache.get(key(node, request)))
        .flatMap(answer -> answer.getNow(Optional.empty()));
  }

  /// Returns the cache key of a secret. A passphrase belongs to its key file, so all hosts share
  /// it.
  private static Object key(NodeSpec node, SecretRequest request) {
    return request.kind() == SecretRequest.Kind.KEY_PASSPHRASE
        ? request.about()
        : List.of(
            node.ssh().host(),
            node.ssh().port(),
            node.ssh().jump(),
            request.kind(),
            request.login(),
            request.about());
  }

  /// One login, retried until it succeeds or the user cancels.
  private final class Attempt implements Credentials {
    private final NodeSpec node;
    private final int position;
    private Optional<RemoteException> refused = Optional.empty();

    /// Evicts the last secret supplied from the cache; empty if the user did not type that secret.
    private Optional<Runnable> last = Optional.empty();

    Attempt(NodeSpec node, int position) {
      this.node = node;
      this.position = position;
    }

    @Override
    public Optional<Secret> supply(SecretRequest request) {
      last = Optional.empty();
      return environment.supply(request).or(() -> promptOnce(request));
    }

    private Optional<Secret> promptOnce(SecretRequest request) {
      Object key = key(node, request);
      var own = new CompletableFuture<Optional<Secret>>();
      var earlier = Optional.ofNullable(cache.putIfAbsent(key, own));
      var answer = earlier.orElse(own);
      if (earlier.isEmpty()) {
        own.complete(
            sshPasswordForSudo(request)
                .or(() ->
                    dialogs.supply(request, refused.map(RemoteException::userMessage), position)));
        refused = refused.filter(_ -> own.join().isEmpty());
      }
      if (answer.join().isEmpty() || request.isOneTime()) {
        cache.remove(key, answer);
      }
      last = answer.join().map(_ -> () -> cache.remove(key, answer));
      return answer.join();
    }

    /// Tries the SSH password for sudo first, because the two are usually the same.
    private Optional<Secret> sshPasswordForSudo(SecretRequest request) {
      return request.kind() == SecretRequest.Kind.SUDO_PASSWORD && refused.isEmpty()
          ? knownSecret(
              node,
              new SecretRequest(
                  SecretRequest.Kind.SSH_PASSWORD, request.node(), request.login(), ""))
          : Optional.empty();
    }

    /// Evicts the rejected secret, and returns whether the user had typed it.
    boolean forget(RemoteException why) {
      Optional<Runnable> forgetting = last;
      last = Optional.empty();
      refused = Optional.of(why);
      forgetting.ifPresent(Runnable::run);
      return forgetting.isPresent();
    }
  }
}
