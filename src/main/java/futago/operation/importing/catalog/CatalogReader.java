package futago.operation.importing.catalog;

import futago.cluster.sql.QueryException;
import futago.cluster.sql.Rows;
import futago.cluster.sql.SqlSession;
import futago.remote.RemoteException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads the catalogs of a source. It changes nothing, and takes no lock that a writer would
/// notice.
///
/// @param entry a database that accepts the login
public record CatalogReader(SqlSession session, String entry, SourceServer.Identity identity) {
  /// The server-wide settings that decide what stored values and the applications' statements mean.
  public static final List<String> MEANINGFUL_SETTINGS =
      List.of(
          ("TimeZone DateStyle IntervalStyle timezone_abbreviations lc_monetary lc_numeric lc_time"
                  + " default_text_search_config search_path client_encoding bytea_output"
                  + " standard_conforming_strings backslash_quote array_nulls transform_null_equals"
                  + " lo_compat_privileges xmloption default_transaction_isolation")
              .split(" "));

  public static final String LIBRARIES = "shared_preload_libraries";

  /// Logs in to the first of these databases that accepts it.
  ///
  /// @throws QueryException with the reason for the first one, if none does
  public static CatalogReader open(SqlSession session, List<String> databases)
      throws QueryException, RemoteException, InterruptedException {
    var failures = new ArrayList<QueryException>();
    for (String database : databases) {
      try {
        Rows rows = Rows.query(session, database, "import/identity", Map.of());
        return new CatalogReader(
            session, database, rows.single("identity", SourceServer.Identity.class));
      } catch (QueryException e) {
        if (e.isUnreachable() || e.needsPassword()) {
          throw e;
        }
        failures.add(e);
      }
    }
    throw failures.getFirst();
  }

  public SourceServer server() throws QueryException, RemoteException, InterruptedException {
    Rows rows =
        Rows.query(session, entry, "import/server", Map.of("superuser", identity.superuser()));
    return new SourceServer(
        identity,
        rows.all("database", SourceServer.Database.class),
        rows.all("role", SourceServer.Role.class),
        rows.all("membership", SourceServer.Membership.class),
        rows.all("setting", SourceServer.Setting.class),
        rows.all("client", SourceServer.Client.class));
  }

  public DatabaseContents contents(String database, Exclusions exclusions)
      throws QueryException, RemoteException, InterruptedException {
    boolean readsFiles = identity.superuser() && identity.version() >= 90_500;
    // Each client sets its own encoding, which hides the server's unless its files can be read.
    String settings =
        Stream.concat(MEANINGFUL_SETTINGS.stream(), Stream.of(LIBRARIES))
            .filter(name -> readsFiles || !name.equals("client_encoding"))
            .collect(Collectors.joining(",", "'{", "}'"));
    Rows rows =
        Rows.query(
            session,
            database,
            "import/database",
            Map.of(
                "settings",
                settings,
                "hidden",
                "'" + exclusions.schemaPattern() + "'",
                "skipped",
                "'" + exclusions.extensionPattern() + "'",
                "readsFiles",
                readsFiles,
                "hasPolicies",
                identity.version() >= 90_500,
                "hasSubscriptions",
                identity.version() >= 100_000));
    return new DatabaseContents(
        rows.single("contents", DatabaseContents.Summary.class),
        rows.all("default", DatabaseContents.Default.class),
        rows.all("extension", DatabaseContents.Extension.class),
        rows.all("collation", DatabaseContents.Collation.class),
        rows.all("remote-view", DatabaseContents.RemoteView.class),
        rows.texts("excluded", "name"));
  }

  public Surroundings surroundings() throws QueryException, RemoteException, InterruptedException {
    boolean readsRules = identity.superuser() && identity.version() >= 100_000;
    Rows rows = Rows.query(session, entry, "import/surroundings", Map.of("readsRules", readsRules));
    return new Surroundings(
        rows.all("configured", Surroundings.Configured.class),
        rows.all("sessions", Surroundings.Sessions.class),
        Optional.of(rows.texts("rule", "text")).filter(_ -> readsRules));
  }

  /// Describes the jobs of pg_cron, which must be installed in this database.
  public List<String> jobs(String database)
      throws QueryException, RemoteException, InterruptedException {
    return Rows.query(session, database, "import/jobs", Map.of()).texts("job", "text");
  }
}
