package futago.remote.ssh;

import futago.remote.RemoteException;
import futago.remote.RemoteException.Kind;
import futago.text.Message;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.schmizz.sshj.connection.channel.OpenFailException;

/// Translates a connection failure into an error message for the user.
///
/// @param node the node's name
/// @param target the host that was being connected to
record ConnectErrors(String node, SshTarget target) {
  private static final Pattern NO_COMMON_ALGORITHM =
      Pattern.compile("Unable to reach a settlement of (\\w+): \\[.*?] and \\[(.*)]");

  private static final Pattern NOT_SSH =
      Pattern.compile("during identification|encountered EOF|does not support SSHv2");

  /// Keys of the messages whose subject is the host. They name both the node and the host, unless
  /// the names are the same.
  private static final Set<String> HOST_MESSAGE_KEYS =
      Set.of("remote.refused", "remote.timed-out", "remote.not-ssh");

  /// Builds the exception for a failure that occurred before authentication completed.
  RemoteException explain(IOException cause) {
    for (Throwable t = cause; t != null; t = t.getCause()) {
      String text = String.valueOf(t.getMessage());
      Matcher noCommon = NO_COMMON_ALGORITHM.matcher(text);
      if (noCommon.find()) {
        return noCommonAlgorithm(noCommon.group(1), noCommon.group(2), cause);
      }
      String key = key(t, text);
      if (!key.isEmpty()) {
        return unreachable(key, cause);
      }
    }
    return RemoteException.of(
        node, Kind.PROTOCOL, cause, "remote.connect-failed", where(), reason(cause));
  }

  private static String key(Throwable error, String text) {
    return switch (error) {
      case UnknownHostException _ -> "remote.unknown-host";
      case SocketException failed when isWithoutRoute(failed) -> "remote.no-network";
      // A read timeout means that the host accepted the connection but sent nothing, unlike a host
      // that is powered off.
      case SocketTimeoutException _ ->
          text.contains("Read timed out") ? "remote.not-ssh" : "remote.timed-out";
      case NoRouteToHostException _ -> "remote.no-route";
      case ConnectException _ -> text.contains("timed out") ? "remote.timed-out" : "remote.refused";
      // The connection was reset, for example by a host that is still booting, or stalled after the
      // identification string. SSHJ throws IllegalStateException if the connection closed just
      // before it was used.
      case SocketException _, TimeoutException _, IllegalStateException _ -> "remote.not-ssh";
      case OpenFailException _ ->
          isForbidden(error) ? "remote.jump-forbidden" : "remote.jump-refused";
      default -> NOT_SSH.matcher(text).find() ? "remote.not-ssh" : "";
    };
  }

  /// Detects ENETUNREACH. Java has no exception class for it and the message is localized, so this
  /// also matches a plain `SocketException` thrown by the native connect call.
  private static boolean isWithoutRoute(Throwable error) {
    String text = String.valueOf(error.getMessage());
    return text.matches("(?i).*network is (unreachable|down).*")
        || (error.getClass() == SocketException.class
            && !text.matches("(?i).*(reset|closed).*")
            && Arrays.stream(error.getStackTrace())
                .limit(1)
                .anyMatch(frame ->
                    frame.getClassName().equals("sun.nio.ch.Net")
                        && frame.getMethodName().startsWith("connect")));
  }

  /// Whether the server closed the connection or stalled during the handshake, so that a retry
  /// might succeed. False if the host was not reached at all.
  static boolean isTransient(Throwable error) {
    for (Throwable t = error; t != null; t = t.getCause()) {
      String text = String.valueOf(t.getMessage());
      boolean notReached =
          t instanceof ConnectException || t instanceof NoRouteToHostException || isWithoutRoute(t);
      if ((t instanceof SocketException && !notReached)
          || t instanceof TimeoutException
          || t instanceof IllegalStateException
          || text.contains("encountered EOF")
          || text.contains("closed connection during identification")) {
        return true;
      }
    }
    return false;
  }

  /// Whether the server prohibits TCP forwarding.
  static boolean isForbidden(Throwable error) {
    return error instanceof OpenFailException refused
        && refused.getReason() == OpenFailException.Reason.ADMINISTRATIVELY_PROHIBITED;
  }

  /// The message of the root cause. SSHJ wraps it several times.
  static String reason(Throwable cause) {
    Throwable innermost = cause;
    while (innermost.getCause() != null) {
      innermost = innermost.getCause();
    }
    String text = innermost.getMessage();
    return text == null ? innermost.getClass().getSimpleName() : text;
  }

  private RemoteException unreachable(String key, IOException cause) {
    String port = String.valueOf(target.port());
    Object subject =
        HOST_MESSAGE_KEYS.contains(key) && !target.host().equals(node)
            ? Message.of("remote.node-at", node, target.host())
            : node;
    return new RemoteException(
        node,
        Kind.UNREACHABLE,
        Message.of(key, subject, target.host(), port),
        Message.of(key + ".cure", node, target.host(), port),
        cause);
  }

  private RemoteException noCommonAlgorithm(String kind, String offered, IOException cause) {
    List<String> names =
        Arrays.stream(offered.split(",\\s*", -1))
            .filter(name -> !name.startsWith("kex-strict") && !name.startsWith("ext-info"))
            .toList();
    boolean postQuantumOnly =
        kind.equals("KeyExchangeAlgorithms")
            && names.stream()
                .allMatch(name -> name.startsWith("mlkem") || name.startsWith("sntrup"));
    String offer = String.join(", ", names);
    return postQuantumOnly
        ? RemoteException.of(node, Kind.PROTOCOL, cause, "remote.post-quantum-only", where(), offer)
        : RemoteException.of(
            node, Kind.PROTOCOL, cause, "remote.no-common-algorithm", where(), kind, offer);
  }

  private String where() {
    return KnownHosts.nameOf(target.host(), target.port());
  }
}
