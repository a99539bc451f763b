package futago.spec;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// The PostgreSQL settings.
///
/// @param version the major version, such as `9.3` or `15`
/// @param port the TCP port
/// @param clients the networks that can connect with a password, in CIDR notation
/// @param access the login settings
/// @param settings parameters for `postgresql.conf`, keyed by lowercase name
/// @param content the locales, the encoding and the extensions
public record PostgresqlSpec(
    String version,
    int port,
    List<String> clients,
    AccessSpec access,
    SortedMap<String, String> settings,
    ContentSpec content) {
  public PostgresqlSpec {
    clients = List.copyOf(clients);
    settings = Collections.unmodifiableSortedMap(new TreeMap<>(settings));
  }

  /// Creates a spec without custom `postgresql.conf` parameters.
  public PostgresqlSpec(String version, int port, List<String> clients, AccessSpec access) {
    this(version, port, clients, access, new TreeMap<>(), ContentSpec.UNSPECIFIED);
  }

  /// Creates a spec without custom parameters or login settings.
  public PostgresqlSpec(String version, int port, List<String> clients) {
    this(version, port, clients, AccessSpec.UNSPECIFIED);
  }

  /// Returns the client networks as a comma-separated list.
  public String clientsInOneLine() {
    return String.join(", ", clients);
  }
}
