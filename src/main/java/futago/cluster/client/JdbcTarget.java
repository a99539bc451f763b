package futago.cluster.client;

import futago.spec.ClusterSpec;
import futago.spec.IpFamily;
import futago.spec.PostgresqlSpec;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Properties;

/// Connects directly to the database at the virtual IP, as an application does.
final class JdbcTarget implements ProbeTarget {
  /// In seconds. It is short, because a longer timeout would delay the reconnection after a
  /// failover.
  private static final String CONNECT_TIMEOUT = "1";

  private static final String SOCKET_TIMEOUT = Long.toString(ProbeSlot.TIMEOUT_MILLIS / 1000);

  private final String url;
  private final PostgresqlSpec wanted;
  private final ProbeLogin login;

  JdbcTarget(ClusterSpec spec, ProbeLogin login) {
    this(spec.virtualIp().address(), spec.postgresql().port(), spec, login);
  }

  /// Creates a target for another address and port, such as the local end of a tunnel.
  JdbcTarget(String address, int port, ClusterSpec spec, ProbeLogin login) {
    this.url = "jdbc:postgresql://%s:%d/postgres".formatted(IpFamily.bracketIfIpv6(address), port);
    this.wanted = spec.postgresql();
    this.login = login;
  }

  @Override
  public ProbeConnection open() throws ProbeException {
    Connection connection;
    try {
      connection = DriverManager.getConnection(url, properties(wanted, login));
    } catch (SQLException e) {
      throw new ProbeException(e.getMessage(), e);
    }
    var probe = new JdbcConnection(connection);
    try {
      if (login.canCreateTable()) {
        probe.createTable();
      }
    } catch (ProbeException e) {
      probe.close();
      throw e;
    }
    return probe;
  }

  /// The method for password authentication and storage. PostgreSQL 9.3 supports nothing better
  /// than md5.
  static String method(PostgresqlSpec wanted) {
    return wanted.version().equals("9.3") ? "md5" : "scram-sha-256";
  }

  /// Restricts the authentication methods, so that a host that has taken over the virtual IP cannot
  /// request the cleartext password.
  static Properties properties(PostgresqlSpec wanted, ProbeLogin login) {
    var properties = new Properties();
    properties.setProperty("user", login.role());
    properties.setProperty(
        "password", new String(login.password().reveal(), StandardCharsets.UTF_8));
    // "none" is safe, because no credentials are sent.
    properties.setProperty("requireAuth", method(wanted) + ",none");
    properties.setProperty("sslmode", wanted.access().requiresTls() ? "require" : "prefer");
    properties.setProperty("connectTimeout", CONNECT_TIMEOUT);
    properties.setProperty("socketTimeout", SOCKET_TIMEOUT);
    // The login might be the superuser's. The other settings stay as they are for every client.
    properties.setProperty("options", "-c search_path=pg_catalog,pg_temp");
    properties.setProperty("ApplicationName", "futago probe");
    return properties;
  }
}
