package futago.remote.ssh;

import futago.local.OperatingSystem;
import futago.remote.RemoteException;
import futago.remote.RemoteException.Kind;
import futago.text.Message;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// Builds the error messages for authentication failures.
final class LoginErrors {
  private static final int MAX_REASON_LENGTH = 300;

  private final String node;
  private final SshTarget target;
  private Optional<Path> lockedKey = Optional.empty();
  private Optional<Path> absentKey = Optional.empty();

  LoginErrors(String node, SshTarget target) {
    this.node = node;
    this.target = target;
  }

  /// Records that a key could not be used because no passphrase was supplied.
  void noPassphraseFor(Path key) {
    lockedKey = Optional.of(key);
  }

  /// Records that a key that is usable only through the agent is not loaded in the agent.
  void notInAgent(Path key) {
    absentKey = Optional.of(key);
  }

  RemoteException identityUnreadable(Path path, IOException cause) {
    return refused(
        Message.of(
            "remote.identity-unreadable",
            node,
            path.toString(),
            BadFileException.of(path, cause).reason()),
        Message.of("remote.identity-unreadable.cure", node),
        cause);
  }

  RemoteException wrongPassphrase(Path path, IOException cause) {
    return refused(
        Message.of("remote.passphrase-wrong", node, path.toString()),
        Message.of("remote.passphrase-wrong.cure", path.toString()),
        cause);
  }

  RemoteException wrongPassword() {
    return refused(
        Message.of("remote.password-wrong", node, target.login()),
        Message.of("remote.password-wrong.cure", node, target.user()),
        null);
  }

  RemoteException expiredPassword() {
    return refused(
        Message.of("remote.password-expired", node, target.login()),
        Message.of("remote.password-expired.cure", target.login()),
        null);
  }

  /// No key was accepted, and no password is available.
  RemoteException noPassword(List<String> tried) {
    return missingKey()
        .orElseGet(() ->
            refused(
                Message.of("remote.password-missing", node, target.login(), list(tried)),
                OperatingSystem.CURRENT == OperatingSystem.WINDOWS
                    ? Message.of("remote.password-missing.windows-cure", node, target.login())
                    : Message.of("remote.password-missing.cure", node, target.login()),
                null));
  }

  /// No key was accepted, and the server does not allow passwords.
  RemoteException noKeyAccepted(List<String> tried, Collection<String> allowed) {
    return missingKey()
        .orElseGet(() ->
            refused(
                Message.of("remote.key-refused", node, target.login(), list(tried), list(allowed)),
                Message.of("remote.key-refused.cure", node, target.login()),
                null));
  }

  /// Authentication partially succeeded, but the additional factor is not available.
  ///
  /// @param wanted the server's prompt, or the remaining authentication methods
  RemoteException anotherFactorRequired(List<String> accepted, String wanted) {
    return refused(
        Message.of("remote.more-wanted", node, target.login(), list(accepted), wanted),
        Message.of("remote.more-wanted.cure", node, target.user()),
        null);
  }

  /// The answer to a keyboard-interactive prompt was wrong.
  RemoteException wrongAnswer(String question) {
    return refused(
        Message.of("remote.answer-wrong", node, target.login(), question),
        Message.of("remote.answer-wrong.cure"),
        null);
  }

  /// The server gave its own reason in a banner.
  RemoteException refusedByHost(String reason, Exception cause) {
    String line = reason.replaceAll("[\\s\\p{Cc}\\p{Cf}]+", " ");
    boolean booting = line.contains("System is booting up");
    return new RemoteException(
        node,
        // Booting is temporary, so a view that polls may retry.
        booting ? Kind.UNREACHABLE : Kind.AUTHENTICATION_FAILED,
        Message.of(
            "remote.refused-by-host",
            node,
            target.login(),
            line.substring(0, Math.min(line.length(), MAX_REASON_LENGTH))),
        Message.of("remote.refused-by-host.cure", node),
        cause);
  }

  /// The server disconnected during authentication.
  RemoteException disconnected(List<String> tried, IOException cause) {
    return refused(
        Message.of(
            "remote.login-hung-up", node, target.login(), ConnectErrors.reason(cause), list(tried)),
        Message.of("remote.login-hung-up.cure", node),
        cause);
  }

  /// The error for a key that could not be used, because its passphrase is missing or it is not in
  /// the agent.
  private Optional<RemoteException> missingKey() {
    return lockedKey.map(this::passphraseMissing).or(() -> absentKey.map(this::keyAbsent));
  }

  private RemoteException passphraseMissing(Path key) {
    return refused(
        Message.of("remote.passphrase-missing", node, key.toString()),
        Message.of("remote.passphrase-missing.cure", node, key.toString()),
        null);
  }

  private RemoteException keyAbsent(Path key) {
    return refused(
        Message.of("remote.key-absent", node, target.login(), key.toString()),
        Message.of("remote.key-absent.cure", key.toString()),
        null);
  }

  private RemoteException refused(Message message, Message remedy, IOException cause) {
    return new RemoteException(node, Kind.AUTHENTICATION_FAILED, message, remedy, cause);
  }

  private static String list(Collection<String> items) {
    return items.isEmpty() ? "–" : String.join(", ", items);
  }
}
