package futago.operation.importing.catalog;

import futago.cluster.sql.QueryException;
import futago.cluster.sql.SqlSession;
import futago.operation.importing.source.ServerUri;
import futago.spec.IpFamily;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/// Queries a source from this computer. This needs no program on the nodes, so it works before the
/// cluster is built.
///
/// @param host the source's host, or the local end of a tunnel to it
public record JdbcSession(ServerUri uri, String host, int port) implements SqlSession {
  @Override
  public List<String> query(String database, String statements) throws QueryException {
    String url =
        "jdbc:postgresql://%s:%d/%s"
            .formatted(
                IpFamily.bracketIfIpv6(host),
                port,
                URLEncoder.encode(database, StandardCharsets.UTF_8));
    try (Connection connection = DriverManager.getConnection(url, properties());
        Statement statement = connection.createStatement()) {
      statement.setEscapeProcessing(false);
      var rows = new ArrayList<String>();
      for (boolean hasRows = statement.execute(statements);
          hasRows || statement.getUpdateCount() >= 0;
          hasRows = statement.getMoreResults()) {
        try (ResultSet result = statement.getResultSet()) {
          while (hasRows && result.next()) {
            rows.add(result.getString(1));
          }
        }
      }
      return rows;
    } catch (SQLException e) {
      throw new QueryException(String.valueOf(e.getMessage()));
    }
  }

  private Properties properties() {
    var properties = new Properties();
    properties.putAll(uri.parameters());
    uri.files().forEach((name, file) -> properties.setProperty(name, file.toString()));
    if (properties.remove("sslrootcert", ServerUri.SYSTEM_CERTIFICATES)) {
      properties.setProperty("sslfactory", "org.postgresql.ssl.DefaultJavaSSLFactory");
      properties.putIfAbsent("sslmode", "verify-full");
    }
    properties.setProperty("user", uri.user());
    uri.password()
        .ifPresent(password ->
            properties.setProperty(
                "password", new String(password.reveal(), StandardCharsets.UTF_8)));
    properties.setProperty("ApplicationName", "futago-import");
    properties.setProperty("connectTimeout", "10");
    properties.setProperty("loginTimeout", "20");
    properties.setProperty("socketTimeout", "300");
    return properties;
  }
}
