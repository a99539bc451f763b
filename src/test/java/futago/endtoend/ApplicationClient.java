package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Reads the databases as the application's role, with this machine's `psql`. It uses no code of
/// Futago, so it is an independent judge of what clients get.
///
/// @param network wraps a command so that it runs in the cluster's network
/// @param address the server's address
record ApplicationClient(UnaryOperator<List<String>> network, String address) {
  private static final String TABLE_HASHES =
      """
      SELECT format($$SELECT %L, count(*), md5(string_agg(md5(t::text), '' ORDER BY md5(t::text))) FROM %s t$$,
                    current_database() || '.' || relname, oid::regclass)
      FROM pg_class WHERE relnamespace = 'public'::regnamespace AND relkind = 'r' AND relname <> 'client_rows'
      ORDER BY relname \\gexec
      """;

  /// Reads through an index that needs an extension.
  private static final String INDEX_LOOKUP =
      """
      SET enable_seqscan = off;
      SELECT 'crm.lookup', count(*), sum(id) FROM contact WHERE note LIKE '%abc%';
      """;

  private record Result(int status, String output) {}

  /// Returns a line for each table of both databases: its name, its row count and a hash of its
  /// rows. The writer's table is left out.
  List<String> rowHashes() throws Exception {
    return (query("app", TABLE_HASHES) + "\n" + query("crm", TABLE_HASHES + INDEX_LOOKUP))
        .lines()
        .toList();
  }

  /// Returns the numbers of the rows that [ClientWriter] has stored.
  Set<Long> writtenRows() throws Exception {
    return query("app", "SELECT n FROM client_rows")
        .lines()
        .map(Long::valueOf)
        .collect(Collectors.toSet());
  }

  /// Returns the name of the host that answers, without its domain.
  String servingHost() throws Exception {
    return query("app", "SELECT split_part(host_name(), '.', 1)");
  }

  String serverStartTime() throws Exception {
    return query("app", "SELECT pg_postmaster_start_time()");
  }

  boolean canConnect() throws Exception {
    return psql("app", "SELECT 1").status() == 0;
  }

  /// Returns why a login with these libpq settings fails; empty if it succeeds.
  String refusal(String settings) throws Exception {
    Result result = psql("app", settings, "SELECT 1");
    return result.status() == 0 ? "" : result.output();
  }

  /// Runs statements that must succeed, and returns their rows.
  String query(String database, String statements) throws Exception {
    Result result = psql(database, statements);
    assertThat(result.status()).as(result.output()).isZero();
    return result.output().strip();
  }

  private Result psql(String database, String statements) throws Exception {
    return psql(database, "", statements);
  }

  private Result psql(String database, String settings, String statements) throws Exception {
    String connection =
        "host=%s dbname=%s user=app connect_timeout=20 tcp_user_timeout=60000 client_encoding=UTF8 %s"
            .formatted(address, database, settings);
    List<String> command =
        List.of("timeout", "300", "psql", "-XAtqw", "-v", "ON_ERROR_STOP=1", connection);
    var builder = new ProcessBuilder(network.apply(command)).redirectErrorStream(true);
    builder.environment().put("PGPASSWORD", LabCluster.PASSWORD);
    Process process = builder.start();
    try (OutputStream input = process.getOutputStream()) {
      input.write(statements.getBytes(StandardCharsets.UTF_8));
    }
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Result(process.waitFor(), output);
  }
}
