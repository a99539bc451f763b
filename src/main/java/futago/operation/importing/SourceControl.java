package futago.operation.importing;

import futago.cluster.sql.Sql;
import futago.operation.importing.catalog.SourceServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The statements that stop the writers of a source, that close it after the move, and that undo
/// both.
///
/// @param database the database to run them in, because a database cannot close itself
record SourceControl(SourceServer server, List<DatabaseCopy> databases, String database) {

  /// A connection limit would lock out an importing role that is not a superuser.
  String stop() {
    return each(name ->
        Stream.of(
            "ALTER DATABASE %s %s"
                .formatted(
                    Sql.name(name),
                    server.identity().superuser()
                        ? "CONNECTION LIMIT 0"
                        : "SET " + Settings.READ_ONLY + " = on")));
  }

  /// Afterward, one statement for each database is the way back.
  String close() {
    return each(name -> Stream.of(allowConnections(name, false), undoStop(name)));
  }

  String reopen() {
    return each(name -> Stream.of(allowConnections(name, true), undoStop(name)));
  }

  /// Returns the statements that reopen the source after a move.
  String wayBack() {
    return each(name -> Stream.of(allowConnections(name, true)));
  }

  private String each(Function<String, Stream<String>> statements) {
    return databases.stream()
        .map(each -> each.source().name())
        .flatMap(statements)
        .collect(Collectors.joining("; ", "", ";"));
  }

  private String allowConnections(String name, boolean allowed) {
    return server.identity().version() >= 90_500
        ? "ALTER DATABASE %s ALLOW_CONNECTIONS %b".formatted(Sql.name(name), allowed)
        : "UPDATE pg_database SET datallowconn = %b WHERE datname = %s"
            .formatted(allowed, Sql.literal(name));
  }

  private String undoStop(String name) {
    String clause =
        server.identity().superuser()
            ? "CONNECTION LIMIT " + server.database(name).orElseThrow().connectionLimit()
            : server.settings().stream()
                .filter(setting ->
                    setting.database().equals(name)
                        && setting.role().isEmpty()
                        && setting.name().equals(Settings.READ_ONLY))
                .map(setting -> "SET " + Sql.assignment(setting.name(), setting.value()))
                .findFirst()
                .orElse("RESET " + Settings.READ_ONLY);
    return "ALTER DATABASE " + Sql.name(name) + " " + clause;
  }

  /// Returns the options of Futago's sessions, whatever the source's own defaults are. The
  /// keepalives release the locks within 90 s if the node loses power.
  static String sessionOptions(int version) {
    var settings =
        new ArrayList<>(
            List.of(
                "search_path=pg_catalog,pg_temp",
                "statement_timeout=0",
                "default_transaction_read_only=off",
                "standard_conforming_strings=on",
                "array_nulls=on",
                "transform_null_equals=off",
                "client_min_messages=error",
                "tcp_keepalives_idle=30",
                "tcp_keepalives_interval=10",
                "tcp_keepalives_count=6"));
    new TreeMap<>(
            Map.of(
                90_300,
                "lock_timeout=0",
                90_500,
                "row_security=off",
                90_600,
                "idle_in_transaction_session_timeout=0",
                110_000,
                "jit=off",
                140_000,
                "idle_session_timeout=0",
                170_000,
                "transaction_timeout=0"))
        .headMap(version, true)
        .values()
        .forEach(settings::add);
    return "-c " + String.join(" -c ", settings);
  }
}
