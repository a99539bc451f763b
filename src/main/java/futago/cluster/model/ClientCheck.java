package futago.cluster.model;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The result of one node's attempt to use the database through the virtual IP.
///
/// @param active whether the node is the active node; only the active node checks writes
/// @param detail PostgreSQL's error message; might be empty
public record ClientCheck(
    String node, Result result, boolean active, Network network, String detail) {
  /// The outcome of a check.
  public enum Result {
    OK,
    /// The server cannot be reached, is hung, or is still starting.
    NO_ANSWER,
    /// The server rejects new connections. Existing sessions might still work.
    REJECTED,
    READ_ONLY,
    /// A commit or a write to the data disk does not finish.
    STALLED,
    /// The check's own login is refused, which says nothing about other clients.
    DENIED
  }

  /// The node's connection to the client network, worst first.
  public enum Network {
    LOST,
    /// The link is up, but no ping target answers.
    SILENT,
    OK
  }

  private static final Pattern STATE =
      Pattern.compile(
          "(ok|no-answer|rejected|read-only|stalled|denied) (true|false) (lost|silent|ok)");

  /// Reads a check as `futago-health` writes it, such as `no-answer false ok`.
  public static Optional<ClientCheck> parse(String node, String state, String detail) {
    return Optional.of(STATE.matcher(state.strip()))
        .filter(Matcher::matches)
        .map(words ->
            new ClientCheck(
                node,
                Result.valueOf(constant(words.group(1))),
                Boolean.parseBoolean(words.group(2)),
                Network.valueOf(constant(words.group(3))),
                detail));
  }

  private static String constant(String word) {
    return word.toUpperCase(Locale.ROOT).replace('-', '_');
  }
}
