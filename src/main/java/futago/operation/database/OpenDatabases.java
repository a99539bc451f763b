package futago.operation.database;

import futago.cluster.catalog.ActiveServer;
import futago.cluster.catalog.Catalog;
import futago.cluster.catalog.Database;
import futago.cluster.catalog.Login;
import futago.cluster.sql.Sql;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The databases that every login can connect to, as is PostgreSQL's default. They are closed
/// before a login is added, and the existing logins keep their access.
record OpenDatabases(Catalog catalog) {

  StepBuilder closing(SqlSteps steps) {
    var statements = new ArrayList<String>();
    for (Database database : open()) {
      String name = Sql.name(database.name());
      List<String> logins = keepers(database);
      if (!logins.isEmpty()) {
        statements.add("GRANT CONNECT ON DATABASE %s TO %s".formatted(name, Sql.names(logins)));
      }
      statements.add("REVOKE CONNECT ON DATABASE %s FROM PUBLIC".formatted(name));
    }
    return SqlSteps.step("database.close")
        .plannedIf(!statements.isEmpty())
        .runs(steps.inTransaction(ActiveServer.MAINTENANCE, statements));
  }

  Optional<Message> notice() {
    return open().stream()
        .map(Database::name)
        .reduce((one, other) -> one + ", " + other)
        .map(names -> Message.of("databases.closing", names));
  }

  /// Whether a read-only login was added after the last closing. It was never meant to reach a
  /// database that has been created since.
  private static boolean isConfined(Login login) {
    return login.isReadOnly() && !login.databases().contains(ActiveServer.MAINTENANCE);
  }

  private List<Database> open() {
    return catalog.allDatabases().stream()
        .filter(each -> each.isOpen() && each.allowsConnections())
        .toList();
  }

  /// Futago's own roles use only the maintenance database.
  private List<String> keepers(Database database) {
    boolean isMaintenance = database.name().equals(ActiveServer.MAINTENANCE);
    return catalog.roles().stream()
        .filter(role -> !role.isSuperuser() && (role.isEnabled() || role.hasPassword()))
        .filter(role -> !isConfined(role))
        .map(Login::name)
        .filter(name -> isMaintenance || !Login.isReserved(name, catalog.spec()))
        .toList();
  }
}
