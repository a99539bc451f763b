package futago.simulator.membership;

import futago.simulator.machine.FileEntry;
import futago.simulator.machine.Machine;

/// Heartbeat's key file, `authkeys`.
final class AuthKeys {
  private static final String PATH = "/etc/ha.d/authkeys";
  private static final String SHOWN = "/etc/ha.d//authkeys";
  private static final String TROUBLE = "\nAuthentication configuration error.";

  private AuthKeys() {}

  /// Reads the active key, including its authentication method.
  static String read(Machine machine) throws ConfigurationError {
    FileEntry file =
        machine
            .files()
            .find(PATH)
            .orElseThrow(() ->
                new ConfigurationError("Cannot open keyfile [" + SHOWN + "].  Stop." + TROUBLE));
    if ((file.mode() & 0077) != 0) {
      throw new ConfigurationError(
          "Bad permissions on keyfile [" + SHOWN + "], 600 recommended." + TROUBLE);
    }
    String text = machine.files().text(PATH).orElse("").replaceAll("#.*", "");
    String use = text.replaceFirst("(?s).*?\\bauth\\s+(\\S+).*", "$1");
    return text.lines()
        .map(String::strip)
        .filter(line -> line.startsWith(use + " "))
        .filter(line -> line.matches("\\S+\\s+(crc|(md5|sha1)\\s+\\S+)"))
        .findFirst()
        .orElseThrow(() ->
            new ConfigurationError("Bad authentication method or key in " + SHOWN + "." + TROUBLE));
  }
}
