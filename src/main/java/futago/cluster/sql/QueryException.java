package futago.cluster.sql;

import java.util.regex.Pattern;

/// Thrown if a query fails. The message is the client library's, and contains no secret.
public final class QueryException extends Exception {
  private static final long serialVersionUID = 1L;

  /// The clients word these themselves, so they are in English whatever the server's language.
  private static final Pattern NO_PASSWORD =
      Pattern.compile("no password (was )?(supplied|provided)");

  private static final Pattern UNREACHABLE =
      Pattern.compile(
          "Connection (to \\S+ )?refused|timed out|timeout expired|No route to host|is"
              + " unreachable|could not translate|closed the connection|Connection reset|No such"
              + " file or directory|connection attempt failed");

  public QueryException(String message) {
    super(message.strip().replaceAll("\\s+", " "));
  }

  /// Whether the server has asked for a password, and none was given.
  public boolean needsPassword() {
    return NO_PASSWORD.matcher(getMessage()).find();
  }

  /// Whether no server has answered, so that another database would fail too.
  public boolean isUnreachable() {
    return UNREACHABLE.matcher(getMessage()).find();
  }
}
