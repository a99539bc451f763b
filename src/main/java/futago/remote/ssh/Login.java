package futago.remote.ssh;

import futago.command.Secret;
import futago.log.DebugLog;
import futago.remote.RemoteException;
import java.io.IOException;
import java.security.PublicKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.Service;
import net.schmizz.sshj.transport.TransportException;
import net.schmizz.sshj.userauth.UserAuthException;
import net.schmizz.sshj.userauth.keyprovider.KeyPairWrapper;
import net.schmizz.sshj.userauth.keyprovider.KeyProvider;
import net.schmizz.sshj.userauth.method.AuthMethod;
import net.schmizz.sshj.userauth.method.AuthNone;

/// Authenticates to a host: first with keys from the agent and from files, then with a password.
/// The server might require several methods in sequence. The user is never prompted for a secret
/// that would not help, and no secret is tried twice.
final class Login {
  /// OpenSSH disconnects after six attempts (`MaxAuthTries`). One is reserved for a password if the
  /// server accepts passwords.
  private static final int KEYS_BEFORE_PASSWORD = 5;

  /// The maximum number of methods that a server can require in sequence (sshd_config(5),
  /// AuthenticationMethods).
  private static final int MAX_FACTORS = 4;

  /// Gives the user time to look up a one-time code. OpenSSH disconnects after two minutes
  /// (`LoginGraceTime`).
  private static final int PROMPT_TIMEOUT_MS = 150_000;

  /// Matches a prompt for a one-time code rather than for the password.
  private static final Pattern CODE =
      Pattern.compile("(?i)code|token|\\botp\\b|one.?time|コード|ワンタイム");

  private static final Pattern OPENSSH = Pattern.compile("OpenSSH_([0-9]+)\\.([0-9]+)");

  private final String node;
  private final SshTarget target;
  private final Credentials credentials;
  private final SshFiles files;
  private final SSHClient client;
  private final LoginErrors errors;
  private final List<String> tried = new ArrayList<>();

  /// The methods that ended in partial success: the server accepted them, but required another.
  private final List<String> partialSuccesses = new ArrayList<>();

  private boolean passwordGiven;

  Login(String node, SshTarget target, Credentials credentials, SshFiles files, SSHClient client) {
    this.node = node;
    this.target = target;
    this.credentials = credentials;
    this.files = files;
    this.client = client;
    this.errors = new LoginErrors(node, target);
  }

  /// Authenticates, or throws an exception that explains the failure.
  void authenticate() throws RemoteException, IOException {
    if (tryNoneMethod()) {
      return;
    }
    String initialBanner = banner();
    try {
      presentCredentials();
    } catch (RemoteException | IOException e) {
      // PAM sends its reason in a second banner, for example that the system is still booting.
      if (!banner().equals(initialBanner)) {
        throw errors.refusedByHost(banner(), e);
      }
      throw e;
    }
  }

  private String banner() {
    return Objects.requireNonNullElse(client.getUserAuth().getBanner(), "").strip();
  }

  private void presentCredentials() throws RemoteException, IOException {
    for (int factor = 1; factor <= MAX_FACTORS; factor++) {
      if (withKey() || withSecret()) {
        return;
      }
    }
    throw errors.anotherFactorRequired(partialSuccesses, String.join(", ", allowed()));
  }

  private boolean withKey() throws RemoteException, IOException {
    int tries = 0;
    for (KeyRing.Offer offer : new KeyRing(target, files, client, errors).offers()) {
      boolean enough = tries++ == KEYS_BEFORE_PASSWORD && allowsPassword();
      if (enough || !allowed().contains("publickey")) {
        return false;
      }
      if (tryKey(offer)) {
        return true;
      }
    }
    return false;
  }

  private boolean tryKey(KeyRing.Offer offer) throws RemoteException, IOException {
    return switch (offer) {
      case KeyRing.AgentOffer held -> {
        tried.add("ssh-agent " + held.offered().fingerprint());
        yield attempt(
            new AgentAuth(held.agent(), held.offered(), held.signer(), serverKnowsSha2()));
      }
      case KeyRing.FileOffer(IdentityFile file, Optional<SshPublicKey> certificate) ->
          attempt(file, certificate);
    };
  }

  /// @param certificate offered instead of the public key, if present
  private boolean attempt(IdentityFile file, Optional<SshPublicKey> certificate)
      throws RemoteException, IOException {
    String name = file.path().toString();
    // A key can be tried with and without its certificate; list it only once.
    tried.remove(name);
    tried.add(name);
    if (file.contents() == IdentityFile.Contents.PRIVATE_KEY) {
      return attempt(file.open(client, Optional.empty()), certificate);
    }
    Optional<PublicKey> shown = certificate.or(file::identity).flatMap(SshPublicKey::key);
    if (shown.isPresent()) {
      var question = KeyAuth.query(shown.get(), serverKnowsSha2());
      attempt(question);
      if (!question.accepted()) {
        return false;
      }
    }
    Optional<Secret> passphrase =
        credentials.supply(request(SecretRequest.Kind.KEY_PASSPHRASE, file.path().toString()));
    if (passphrase.isEmpty()) {
      errors.noPassphraseFor(file.path());
      return false;
    }
    KeyProvider keys;
    try {
      keys = file.open(client, passphrase);
    } catch (IOException e) {
      throw errors.wrongPassphrase(file.path(), e);
    }
    return attempt(keys, certificate);
  }

  private boolean attempt(KeyProvider keys, Optional<SshPublicKey> certificate)
      throws RemoteException, IOException {
    Optional<PublicKey> signed = certificate.flatMap(SshPublicKey::key);
    KeyProvider shown =
        signed.isEmpty() ? keys : new KeyPairWrapper(signed.get(), keys.getPrivate());
    return attempt(KeyAuth.with(shown, serverKnowsSha2()));
  }

  /// Tries password or keyboard-interactive authentication.
  ///
  /// @return false on partial success, when the server requires another method
  private boolean withSecret() throws RemoteException, IOException {
    List<String> wanted = List.copyOf(allowed());
    if (wanted.contains("password")) {
      return withPassword();
    }
    if (!wanted.contains("keyboard-interactive")) {
      throw partialSuccesses.isEmpty()
          ? errors.noKeyAccepted(tried, wanted)
          : errors.anotherFactorRequired(partialSuccesses, String.join(", ", wanted));
    }
    var questions = new KeyboardInteractiveAuth(this::answer);
    int before = partialSuccesses.size();
    if (attempt(questions, PROMPT_TIMEOUT_MS)) {
      return true;
    }
    if (partialSuccesses.size() > before) {
      return false;
    }
    if (questions.unanswered()) {
      throw partialSuccesses.isEmpty()
          ? errors.noPassword(tried)
          : errors.anotherFactorRequired(partialSuccesses, questions.lastPrompt());
    }
    throw isPassword(questions.lastPrompt())
        ? errors.wrongPassword()
        : errors.wrongAnswer(questions.lastPrompt());
  }

  private boolean withPassword() throws RemoteException, IOException {
    Secret secret =
        credentials
            .supply(request(passwordKind(), ""))
            .orElseThrow(() ->
                partialSuccesses.isEmpty()
                    ? errors.noPassword(tried)
                    : errors.anotherFactorRequired(partialSuccesses, "password"));
    passwordGiven = true;
    int before = partialSuccesses.size();
    var method = new PasswordAuth(new SinglePassword(secret));
    if (attempt(method)) {
      return true;
    }
    if (partialSuccesses.size() > before) {
      return false;
    }
    throw method.expired() ? errors.expiredPassword() : errors.wrongPassword();
  }

  /// Answers a keyboard-interactive prompt. The first prompt is assumed to ask for the password,
  /// whatever its language.
  private Optional<Secret> answer(String question, boolean shown) {
    SecretRequest.Kind kind = passwordGiven ? SecretRequest.Kind.HOST_QUESTION : passwordKind();
    boolean password = !passwordGiven && !shown && isPassword(question);
    passwordGiven = true;
    return credentials.supply(request(kind, password ? "" : question));
  }

  private boolean isPassword(String question) {
    return partialSuccesses.isEmpty() && !CODE.matcher(question).find();
  }

  private boolean allowsPassword() {
    return allowed().contains("password") || allowed().contains("keyboard-interactive");
  }

  private SecretRequest.Kind passwordKind() {
    return target.isJump() ? SecretRequest.Kind.JUMP_PASSWORD : SecretRequest.Kind.SSH_PASSWORD;
  }

  /// Tries the `none` method, which also returns the methods that the server allows. No credentials
  /// have been offered yet, so a disconnect here is not an authentication failure.
  private boolean tryNoneMethod() throws RemoteException, IOException {
    try {
      return authenticate(new AuthNone(), client.getTransport().getTimeoutMs());
    } catch (UserAuthException e) {
      if (ConnectErrors.isTransient(e)) {
        throw e;
      }
      return refused(e);
    }
  }

  private boolean attempt(AuthMethod method) throws RemoteException, TransportException {
    return attempt(method, client.getTransport().getTimeoutMs());
  }

  private boolean attempt(AuthMethod method, int timeoutMs)
      throws RemoteException, TransportException {
    List<String> wanted = List.copyOf(allowed());
    boolean wasPartial = client.getUserAuth().hadPartialSuccess();
    try {
      if (authenticate(method, timeoutMs)) {
        return true;
      }
    } catch (UserAuthException e) {
      return refused(e);
    }
    // SSHJ does not report which method caused a partial success. If it was this one, the flag or
    // the list of allowed methods has changed.
    if (client.getUserAuth().hadPartialSuccess()
        && !(wasPartial && wanted.equals(List.copyOf(allowed())))) {
      partialSuccesses.add(
          method.getName().equals("publickey") ? tried.getLast() : method.getName());
    }
    return false;
  }

  private boolean authenticate(AuthMethod method, int timeoutMs)
      throws UserAuthException, TransportException {
    String name = method.getName();
    String key = name.equals("publickey") ? " " + tried.getLast() : "";
    DebugLog.note(node + ": trying authentication method " + name + key);
    boolean accepted =
        client
            .getUserAuth()
            .authenticate(target.user(), (Service) client.getConnection(), method, timeoutMs);
    DebugLog.note(
        node
            + (accepted
                ? ": authenticated"
                : ": not authenticated; the server offers " + allowed()));
    return accepted;
  }

  /// Handles a failed attempt, and throws if the server has disconnected.
  ///
  /// @return always false, so that the caller tries the next method
  private boolean refused(UserAuthException e) throws RemoteException {
    if (!client.isConnected()) {
      throw errors.disconnected(tried, e);
    }
    return false;
  }

  private Collection<String> allowed() {
    return client.getUserAuth().getAllowedMethods();
  }

  /// OpenSSH supports RSA with SHA-2 since 7.2. Other servers are assumed to support it.
  private boolean serverKnowsSha2() {
    Matcher version = OPENSSH.matcher(String.valueOf(client.getTransport().getServerVersion()));
    if (!version.find()) {
      return true;
    }
    int major = Integer.parseInt(version.group(1));
    return major > 7 || (major == 7 && Integer.parseInt(version.group(2)) >= 2);
  }

  private SecretRequest request(SecretRequest.Kind kind, String file) {
    return new SecretRequest(kind, node, target.login(), file);
  }
}
