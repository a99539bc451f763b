package futago.endtoend;

import static java.nio.charset.StandardCharsets.UTF_8;

import futago.command.Shell;
import java.util.Base64;
import java.util.List;

/// Java passes non-ASCII arguments correctly only in some locales.
public final class Utf8Command {
  private Utf8Command() {}

  /// Returns a script in ASCII that runs the command.
  public static String of(List<String> argv) {
    String encoded = Base64.getEncoder().encodeToString(Shell.quote(argv).getBytes(UTF_8));
    return "eval \"exec $(echo " + encoded + " | base64 -d)\"";
  }
}
