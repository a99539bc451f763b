package futago.endtoend;

import static java.nio.charset.StandardCharsets.UTF_8;

import futago.cluster.client.ClientDriver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/// Connects with the real libpq, psqlODBC and pgjdbc. Neither Debian nor conda-forge has Npgsql.
///
/// @param network wraps a command so that it runs in the cluster's network
public record RealDrivers(UnaryOperator<List<String>> network) {
  public static final List<ClientDriver> ALL =
      List.of(ClientDriver.LIBPQ, ClientDriver.ODBC, ClientDriver.JDBC);

  /// Returns what the client prints, including its errors.
  public String query(ClientDriver driver, String connection, String password, String query)
      throws Exception {
    Process process = start(driver, connection, password, query);
    process.getOutputStream().close();
    return new String(process.getInputStream().readAllBytes(), UTF_8).strip();
  }

  /// Starts a client. With libpq, the session lasts until the caller closes its input.
  public Process start(ClientDriver driver, String connection, String password, String query)
      throws IOException {
    List<String> command =
        switch (driver) {
          case LIBPQ -> List.of("psql", "-XAtqw", connection);
          case ODBC -> List.of("isql", "-v", "-b", "-d|", "-k", connection);
          case JDBC ->
              List.of(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-cp",
                  System.getProperty("java.class.path"),
                  JdbcLogin.class.getName(),
                  connection,
                  query);
          case NPGSQL -> throw new IllegalArgumentException("there is no Npgsql to test with");
        };
    var limited = new ArrayList<>(List.of("timeout", "600", "sh", "-c", Utf8Command.of(command)));
    var builder = new ProcessBuilder(network.apply(limited)).redirectErrorStream(true);
    builder.environment().putAll(Map.of("PGPASSWORD", password, "LC_ALL", "C.UTF-8"));
    Process process = builder.start();
    if (driver != ClientDriver.JDBC) {
      process.getOutputStream().write((query + ";\n").getBytes(UTF_8));
      process.getOutputStream().flush();
    }
    return process;
  }
}
