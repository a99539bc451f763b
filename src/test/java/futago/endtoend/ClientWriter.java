package futago.endtoend;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;

/// A database client that runs as a separate process in the cluster's network. It inserts numbered
/// rows, prints `ack N MILLISECONDS` for each acknowledged row, and exits when its standard input
/// closes.
///
/// The arguments are:
///
/// - the virtual IP, or a comma-separated list of hosts, from which it picks the writable one;
/// - the port;
/// - the role, which is also the database name;
/// - the milliseconds between rows;
/// - the response timeout in seconds;
/// - optionally, the number of the first row.
///
/// A host must accept the TCP connection within a quarter of the timeout, because an unanswered SYN
/// is retransmitted only after a second.
final class ClientWriter {
  private ClientWriter() {}

  public static void main(String[] arguments) throws Exception {
    List<String> hosts = List.of(arguments[0].split(","));
    int port = Integer.parseInt(arguments[1]);
    int pause = Integer.parseInt(arguments[3]);
    int quick = Integer.parseInt(arguments[4]) * 250;
    Properties login = login(arguments[2], arguments[4], hosts.size() > 1);
    Thread.ofVirtual().start(ClientWriter::endWithStandardInput);
    Connection connection = null;
    long first = arguments.length > 5 ? Long.parseLong(arguments[5]) : 1;
    for (long n = first; ; n++) {
      long start = System.nanoTime();
      try {
        if (connection == null) {
          String open =
              hosts.stream()
                  .map(host -> address(host, port))
                  .filter(address -> acceptsConnections(address, quick))
                  .map(address -> address.getHostString() + ":" + address.getPort())
                  .collect(Collectors.joining(","));
          if (open.isEmpty()) {
            throw new SQLException("nobody takes connections", "08001");
          }
          connection =
              DriverManager.getConnection("jdbc:postgresql://" + open + "/" + arguments[2], login);
          try (var statement = connection.createStatement()) {
            statement.execute(
                "CREATE TABLE IF NOT EXISTS client_rows (n bigint PRIMARY KEY, written timestamptz"
                    + " DEFAULT now())");
          }
        }
        try (var statement =
            connection.prepareStatement("INSERT INTO client_rows (n) VALUES (?)")) {
          statement.setLong(1, n);
          statement.executeUpdate();
        }
        System.out.println("ack " + n + " " + System.currentTimeMillis());
      } catch (SQLException e) {
        System.out.println("lost " + n + " " + System.currentTimeMillis() + " " + e.getSQLState());
        closeQuietly(connection);
        connection = null;
      }
      long left = pause - (System.nanoTime() - start) / 1_000_000;
      if (left > 0) {
        java.util.concurrent.locks.LockSupport.parkNanos(left * 1_000_000);
      }
    }
  }

  /// Parses a host. An IPv4 address can override the port with a `:PORT` suffix.
  private static InetSocketAddress address(String host, int usualPort) {
    String[] parts = host.split(":", -1);
    return parts.length == 2
        ? InetSocketAddress.createUnresolved(parts[0], Integer.parseInt(parts[1]))
        : InetSocketAddress.createUnresolved(host, usualPort);
  }

  private static boolean acceptsConnections(InetSocketAddress address, int millis) {
    try (var socket = new Socket()) {
      socket.connect(new InetSocketAddress(address.getHostString(), address.getPort()), millis);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private static Properties login(String role, String timeout, boolean severalHosts) {
    var properties = new Properties();
    properties.setProperty("user", role);
    properties.setProperty("password", System.getenv("FUTAGO_POSTGRES_PASSWORD"));
    properties.setProperty("connectTimeout", timeout);
    properties.setProperty("socketTimeout", timeout);
    if (severalHosts) {
      properties.setProperty("targetServerType", "primary");
      properties.setProperty("hostRecheckSeconds", "0");
    }
    return properties;
  }

  private static void closeQuietly(Connection connection) {
    if (connection == null) {
      return;
    }
    try {
      connection.abort(Runnable::run);
    } catch (SQLException e) {
      System.out.println("abandoned " + e.getSQLState());
    }
  }

  private static void endWithStandardInput() {
    try (var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
      while (in.readLine() != null) {
        // Discard the input; only EOF matters.
      }
    } catch (IOException e) {
      System.out.println("input " + e.getMessage());
    }
    System.exit(0);
  }
}
