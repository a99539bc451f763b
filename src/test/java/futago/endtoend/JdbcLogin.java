package futago.endtoend;

import java.sql.DriverManager;
import java.util.Properties;

/// Prints the result of a query. The arguments are a JDBC URL and the query.
final class JdbcLogin {
  private JdbcLogin() {}

  public static void main(String[] arguments) throws Exception {
    var login = new Properties();
    login.setProperty("password", System.getenv("PGPASSWORD"));
    try (var connection = DriverManager.getConnection(arguments[0], login);
        var rows = connection.createStatement().executeQuery(arguments[1])) {
      rows.next();
      System.out.println(rows.getString(1));
    }
  }
}
