package futago.cluster.model;

import java.util.Map;
import java.util.Optional;

/// Something that a node needs in order to serve the database. `postgresql/unmet.sh` defines the
/// kinds, and what the name and the value mean for each.
public record Requirement(String kind, String name, String value) {
  /// The message key for each kind.
  public static final Map<String, String> TEXTS =
      Map.ofEntries(
          Map.entry("program", "health.unmet.program"),
          Map.entry("owner", "health.unmet.owner"),
          Map.entry("memory", "health.unmet.memory"),
          Map.entry("port", "health.unmet.port"),
          Map.entry("extension", "health.unmet.extension"),
          Map.entry("file", "health.unmet.file"),
          Map.entry("dictionary", "health.unmet.file"),
          Map.entry("key", "health.unmet.file"),
          Map.entry("link", "health.unmet.file"),
          Map.entry("directory", "health.unmet.directory"),
          Map.entry("unreplicated", "health.unmet.unreplicated"),
          Map.entry("library", "health.unmet.library"),
          Map.entry("symbol", "health.unmet.symbol"),
          Map.entry("locale", "health.unmet.locale"),
          Map.entry("timezone", "health.unmet.timezone"),
          Map.entry("collation", "health.unmet.collation"));

  /// Reads a line `KIND|NAME|VALUE`.
  public static Optional<Requirement> parse(String line) {
    String[] parts = line.split("\\|", 3);
    return parts.length == 3
        ? Optional.of(new Requirement(parts[0], parts[1], parts[2]))
        : Optional.empty();
  }

  /// Says that the node does not meet this requirement; empty for an unknown kind.
  public Optional<Finding> unmetOn(String node) {
    return Optional.ofNullable(TEXTS.get(kind)).map(key -> Finding.of(key, node, name, value));
  }
}
