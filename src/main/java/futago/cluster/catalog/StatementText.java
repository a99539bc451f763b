package futago.cluster.catalog;

import futago.command.Secret;
import futago.text.TerminalText;
import java.util.regex.Pattern;

/// Prepares other users' statements for display.
final class StatementText {
  /// A password in `ALTER ROLE`, an option, a connection string or a URI. The statement might be
  /// truncated, so all that follows is hidden.
  private static final Pattern PASSWORD =
      Pattern.compile(
          "(?is)(password\"?(?:\\s*=(?!\\s*\\$\\d)\\s*|\\s*(?=(?:E|U&)?'|\\$[a-z_]*\\$))"
              + "|://[^\\s:/@]+:(?=[^\\s@]+@)).*");

  private StatementText() {}

  /// Returns the statement on one line, without passwords and control characters.
  static String forDisplay(String statement) {
    String line = TerminalText.clean(statement.strip().replaceAll("\\s+", " "));
    return PASSWORD.matcher(line).replaceFirst("$1" + Secret.MASK);
  }
}
