package futago.simulator.host.postgresql;

import futago.simulator.machine.Addresses;
import futago.simulator.machine.FileTree;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A server's listen settings from `postgresql.conf` and its authentication rules from
/// `pg_hba.conf`. The first matching rule applies.
///
/// @param addresses the comma-separated listen addresses, or `*`
/// @param lines the fields of each `pg_hba.conf` rule
/// @param settings all values in `postgresql.conf`
record Access(int port, String addresses, List<List<String>> lines, Map<String, String> settings) {
  private static final Pattern SETTING =
      Pattern.compile("\\s*([a-z_.]+)\\s*=\\s*('(?:[^']|'')*'|[^\\s#']+)\\s*(?:#.*)?");

  /// Reads both files.
  ///
  /// @param configuration the configuration directory
  /// @throws IllegalArgumentException if `postgresql.conf` has a syntax error
  static Access read(FileTree files, String configuration) {
    Map<String, String> values = new HashMap<>();
    for (String line : lines(files, configuration + "/postgresql.conf")) {
      Matcher setting = SETTING.matcher(line);
      if (setting.matches()) {
        values.put(setting.group(1), setting.group(2).replace("'", ""));
      } else if (!line.isBlank() && !line.strip().startsWith("#")) {
        throw new IllegalArgumentException("syntax error near \"" + line + "\"");
      }
    }
    return new Access(
        Integer.parseInt(values.getOrDefault("port", "5432")),
        values.getOrDefault("listen_addresses", "localhost"),
        lines(files, configuration + "/pg_hba.conf").stream()
            .map(line -> line.replaceFirst("#.*", "").strip())
            .filter(line -> !line.isEmpty())
            .map(line -> Arrays.asList(line.split("\\s+")))
            .toList(),
        values);
  }

  private static List<String> lines(FileTree files, String path) {
    return files.text(path).orElse("").lines().toList();
  }

  /// Returns a copy with another port.
  Access on(int otherPort) {
    return new Access(otherPort, addresses, lines, settings);
  }

  boolean listensOn(String address) {
    return Arrays.stream(addresses.split(",", -1))
        .map(each -> each.strip().replace("localhost", "127.0.0.1"))
        .anyMatch(each -> each.equals("*") || each.equals(address));
  }

  /// Finds the authentication method for a role.
  ///
  /// @param from the client address; empty for the Unix socket
  /// @return the method; empty if no rule matches
  Optional<String> method(Optional<String> from, String role) {
    return lines.stream()
        .filter(line -> List.of("all", "postgres").contains(line.get(1)))
        .filter(line -> List.of("all", role).contains(line.get(2)))
        .filter(line ->
            from.map(each -> line.getFirst().startsWith("host") && covers(line.get(3), each))
                .orElse(line.getFirst().equals("local")))
        .map(List::getLast)
        .findFirst();
  }

  private static boolean covers(String network, String address) {
    String[] parts = network.split("/", 2);
    // All machines share one subnet, and no client connects to its own host through it.
    return List.of("samenet", "all").contains(network)
        || (!network.equals("samehost")
            && new Addresses.Address("", parts[0], Integer.parseInt(parts[1])).isNear(address));
  }
}
