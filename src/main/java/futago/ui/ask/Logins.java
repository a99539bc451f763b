package futago.ui.ask;

import futago.command.Secret;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.remote.ssh.Credentials;
import futago.remote.ssh.EnvironmentCredentials;
import futago.remote.ssh.HostKeyPolicy;
import futago.remote.ssh.SecretRequest;
import futago.remote.ssh.UnknownHostKey;
import futago.site.NodeConnector;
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

/// Logs in to hosts for the person at the window. A password is typed once and held in memory until
/// the window closes; one that is refused is asked for again, alone. For any thread but the
/// window's.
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
  private final Map<Object, CompletableFuture<Optional<Secret>>> typed = new ConcurrentHashMap<>();

  /// What came up while nobody was to be disturbed.
  private final Queue<Message> untold = new ConcurrentLinkedQueue<>();

  public Logins(NodeConnector connector, Map<String, String> environment, LoginDialogs dialogs) {
    this.connector = connector;
    this.environment = new EnvironmentCredentials(environment);
    this.dialogs = dialogs;
  }

  /// Connects, and asks what has to be asked.
  public RemoteNode connect(NodeSpec node) throws RemoteException {
    Stream.generate(untold::poll).takeWhile(Objects::nonNull).forEach(dialogs::told);
    var attempt = new Attempt(node);
    while (true) {
      try {
        return connector.connect(node, attempt, dialogs);
      } catch (RemoteException e) {
        if (!MISTYPED.contains(e.what().key()) || !attempt.forget(e)) {
          // Who gives up on a password is told what else may be the reason.
          throw attempt.refused.orElse(e);
        }
      }
    }
  }

  /// Connects with keys and what was typed for this very host before, and asks nothing.
  public RemoteNode quietly(NodeSpec node) throws RemoteException {
    return connector.connect(
        node,
        request -> known(node, request),
        new HostKeyPolicy() {
          @Override
          public boolean accepts(UnknownHostKey key) {
            return false;
          }

          @Override
          public void told(Message note) {
            untold.add(note);
          }
        });
  }

  private Optional<Secret> known(NodeSpec node, SecretRequest request) {
    return Optional.ofNullable(typed.get(key(node, request)))
        .flatMap(answer -> answer.getNow(Optional.empty()));
  }

  /// A key's passphrase is the same for whichever host.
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

  /// One login, with as many tries as the person wants.
  private final class Attempt implements Credentials {
    private final NodeSpec node;
    private Optional<RemoteException> refused = Optional.empty();

    /// Forgets what was given last; empty where that was not typed.
    private Optional<Runnable> last = Optional.empty();

    Attempt(NodeSpec node) {
      this.node = node;
    }

    @Override
    public Optional<Secret> supply(SecretRequest request) {
      last = Optional.empty();
      return environment.supply(request).or(() -> once(request));
    }

    private Optional<Secret> once(SecretRequest request) {
      Object key = key(node, request);
      var own = new CompletableFuture<Optional<Secret>>();
      var earlier = Optional.ofNullable(typed.putIfAbsent(key, own));
      var answer = earlier.orElse(own);
      if (earlier.isEmpty()) {
        own.complete(
            likely(request).or(() -> dialogs.supply(request, refused.map(RemoteException::what))));
        refused = refused.filter(_ -> own.join().isEmpty());
      }
      if (answer.join().isEmpty() || request.isForOnce()) {
        typed.remove(key, answer);
      }
      last = answer.join().map(_ -> () -> typed.remove(key, answer));
      return answer.join();
    }

    /// Sudo mostly wants the password with which the user has just logged in.
    private Optional<Secret> likely(SecretRequest request) {
      return request.kind() == SecretRequest.Kind.SUDO_PASSWORD && refused.isEmpty()
          ? known(
              node,
              new SecretRequest(
                  SecretRequest.Kind.SSH_PASSWORD, request.node(), request.login(), ""))
          : Optional.empty();
    }

    /// Whether it was something typed that has been refused.
    boolean forget(RemoteException why) {
      Optional<Runnable> forgetting = last;
      last = Optional.empty();
      refused = Optional.of(why);
      forgetting.ifPresent(Runnable::run);
      return forgetting.isPresent();
    }
  }
}
