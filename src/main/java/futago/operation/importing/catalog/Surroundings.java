package futago.operation.importing.catalog;

import java.util.List;
import java.util.Optional;

/// What the applications of a source rely on besides their databases. See `surroundings.sql`.
///
/// @param rules the notable lines of `pg_hba.conf`; empty if the importing role cannot read them
public record Surroundings(
    List<Configured> settings, List<Sessions> sessions, Optional<List<String>> rules) {

  /// A setting in the server's configuration.
  ///
  /// @param value with its unit, such as `4MB`
  /// @param plain in its base unit, such as `4096`
  public record Configured(String name, String value, String plain) {}

  /// The number of clients that are connected to a database.
  public record Sessions(String database, int count) {}
}
