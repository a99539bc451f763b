package futago.operation.importing;

import futago.cluster.sql.QueryException;
import futago.operation.importing.catalog.CatalogReader;
import futago.operation.importing.catalog.DatabaseContents;
import futago.operation.importing.catalog.Exclusions;
import futago.operation.importing.catalog.SourceServer;
import futago.operation.importing.catalog.Surroundings;
import futago.remote.RemoteException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Names what the applications have on a source server, and will not have in the cluster.
record LossChecks(
    ImportRequest request,
    CatalogReader reader,
    SourceServer server,
    List<DatabaseCopy> databases,
    ImportFindings findings) {

  /// These belong to the host, to replication, to a provider or to Futago, or could be a secret.
  private static final Pattern NOT_OFFERED =
      Pattern.compile(
          "port|listen_addresses|cluster_name|lc_messages|shared_buffers|effective_cache_size|fsync|full_page_writes|update_process_title"
              + "|(ssl|log|syslog|event_source|unix_socket|archive|recovery|restore|primary|hot_standby|synchronous|huge_page|krb|checkpoint).*"
              + "|.*(_file|_directory|_memory_type|_tablespaces?|_libraries|_library_path|_read_only|wal_size)|wal_(?!level).*"
              + "|(rds|cloudsql|azure|neon|supautils)\\..*|.*\\..*(password|secret|key|token|conninfo).*");

  private static final Map<String, String> DEFAULTS =
      Map.of("max_connections", "100", "superuser_reserved_connections", "3");

  /// Each node's health check keeps one connection.
  private static final int OWN_CONNECTIONS = 2;

  /// @param cluster empty before it is built
  /// @param planned the settings in `cluster.json`
  void run(Optional<Destination.Server> cluster, Map<String, String> planned)
      throws RemoteException, InterruptedException {
    var own = new HashMap<>(DEFAULTS);
    own.putAll(cluster.map(Destination.Server::settings).orElse(planned));
    cluster.ifPresent(each -> own.putAll(each.serverSettings()));
    try {
      Surroundings surroundings = reader.surroundings();
      offerSettings(surroundings, own, cluster.isPresent());
      checkConnections(surroundings, own);
      surroundings
          .rules()
          .ifPresentOrElse(
              this::reportRules, () -> findings.warning("import.warning.rules-unknown"));
      checkJobs(
          surroundings.settings().stream()
              .filter(setting -> setting.name().equals("cron.database_name"))
              .map(Surroundings.Configured::value)
              .findFirst()
              .orElse("postgres"));
    } catch (QueryException e) {
      findings.obstacle("import.obstacle.catalog", e.getMessage());
    }
    checkRemoteViews();
    request.exclusions().names().stream()
        .filter(
            name -> databases.stream().noneMatch(each -> each.contents().excluded().contains(name)))
        .forEach(name -> findings.obstacle("import.obstacle.no-such-exclusion", name));
  }

  /// @param isComplete whether the cluster lacks every setting that the map lacks
  private void offerSettings(
      Surroundings surroundings, Map<String, String> own, boolean isComplete) {
    ObjectNode block = JsonMapper.shared().createObjectNode();
    for (Surroundings.Configured setting : surroundings.settings()) {
      String name = setting.name();
      boolean exists = !isComplete || own.containsKey(name) || name.contains(".");
      boolean isCopied =
          CatalogReader.MEANINGFUL_SETTINGS.stream().anyMatch(name::equalsIgnoreCase);
      boolean isSame = name.equals("wal_level") && !setting.value().equals("logical");
      isSame |=
          Stream.of(setting.value(), setting.plain())
              .anyMatch(value -> value.equalsIgnoreCase(own.get(name)));
      if (exists && !isCopied && !isSame && !NOT_OFFERED.matcher(name).matches()) {
        block.put(name, setting.value());
      }
    }
    if (!block.isEmpty()) {
      findings.warning("import.warning.server-settings", "\"settings\": " + block);
    }
  }

  private void checkConnections(Surroundings surroundings, Map<String, String> own) {
    int used =
        surroundings.sessions().stream()
            .filter(each -> isImported(each.database()))
            .mapToInt(Surroundings.Sessions::count)
            .sum();
    int allowed =
        number(own, "max_connections")
            - number(own, "superuser_reserved_connections")
            - OWN_CONNECTIONS;
    if (used > allowed) {
      findings.obstacleToMove("import.obstacle.connections", used, allowed);
    }
  }

  /// PostgreSQL has not yet validated the settings of a cluster that is not built.
  private static int number(Map<String, String> own, String name) {
    return Integer.parseInt(own.get(name).matches("\\d{1,9}") ? own.get(name) : DEFAULTS.get(name));
  }

  private void reportRules(List<String> rules) {
    if (!rules.isEmpty()) {
      findings.warning("import.warning.rules", String.join("; ", rules));
    }
  }

  /// Schedulers keep their jobs in one database, and run them in the others.
  private void checkJobs(String database) throws RemoteException, InterruptedException {
    if (server.database(database).isEmpty()) {
      return;
    }
    try {
      List<String> extensions =
          reader.contents(database, Exclusions.NONE).extensions().stream()
              .map(DatabaseContents.Extension::name)
              .toList();
      if (!extensions.isEmpty() && !isImported(database)) {
        findings.warning(
            "import.warning.other-extensions", database, String.join(", ", extensions));
      }
      List<String> jobs = extensions.contains("pg_cron") ? reader.jobs(database) : List.of();
      if (!jobs.isEmpty()) {
        findings.warning("import.warning.jobs", String.join("; ", jobs));
      }
    } catch (QueryException e) {
      findings.warning("import.warning.jobs-unknown", database, e.getMessage());
    }
  }

  /// A rehearsal can read the other database, but the move turns its clients away.
  private void checkRemoteViews() {
    for (DatabaseCopy database : databases) {
      database.contents().remoteViews().stream()
          .filter(view -> request.stopsWriters() && isImported(view.database()))
          .forEach(view ->
              findings.obstacleToMove(
                  "import.obstacle.remote-view",
                  database.name(),
                  view.name(),
                  view.database(),
                  ImportRequest.Choice.WRITERS_STOPPED.label()));
    }
  }

  private boolean isImported(String name) {
    return databases.stream().anyMatch(each -> each.source().name().equals(name));
  }
}
