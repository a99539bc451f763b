package futago.operation.database;

import futago.cluster.catalog.ActiveServer;
import futago.cluster.catalog.Catalog;
import futago.cluster.catalog.Database;
import futago.cluster.catalog.RestoredTable;
import futago.cluster.sql.QueryException;
import futago.cluster.sql.Rows;
import futago.cluster.sql.Sql;
import futago.remote.RemoteException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The statements that give a login access to one database, including what is created there later.
///
/// `pg_read_all_data` would be shorter, but it also covers the password hashes and every other
/// database.
///
/// @param routines those that write without a privilege on a table, and that PUBLIC cannot run
record Privileges(
    Database database,
    List<String> schemas,
    List<User> users,
    List<PublicWrite> publicWrites,
    List<String> routines,
    List<String> restoredTables) {

  /// A role that uses the database today.
  ///
  /// @param creates whether it can create tables or schemas
  /// @param writes whether it is neither read-only nor a superuser
  record User(String name, boolean creates, boolean writes) {}

  /// Privileges with which every role can write.
  ///
  /// @param prefix precedes `GRANT` and `REVOKE` for default privileges
  /// @param isFromOwner if not, only the role that has granted them can revoke them
  record PublicWrite(String prefix, String privileges, String objects, boolean isFromOwner) {}

  static Privileges read(ActiveServer server, Catalog catalog, Database database)
      throws QueryException, RemoteException, InterruptedException {
    Rows rows = Rows.query(server, database.name(), "databases/privileges", Map.of());
    return new Privileges(
        database,
        rows.texts("schema", "name"),
        rows.all("user", User.class),
        rows.all("public", PublicWrite.class),
        rows.texts("routine", "name"),
        catalog.restoredTables().stream().map(RestoredTable::name).toList());
  }

  List<String> readWrite(String login) {
    var statements =
        grants(login, "CONNECT, TEMPORARY", "SELECT, INSERT, UPDATE, DELETE, TRUNCATE", "ALL");
    onAll("GRANT EXECUTE ON ROUTINE %s TO %s", routines, Sql.name(login))
        .ifPresent(statements::add);
    return statements;
  }

  /// A session can switch the read-only default off, so the privileges must hold without it.
  ///
  /// @param exists whether the login might have privileges from before
  List<String> readOnly(String login, boolean exists) {
    String role = Sql.name(login);
    var statements = new ArrayList<>(movedFromPublic(login));
    if (exists) {
      statements.add("REVOKE ALL ON DATABASE %s FROM %s".formatted(name(), role));
      onAll("REVOKE ALL ON SCHEMA %s FROM %s", schemas, role).ifPresent(statements::add);
      onAll("REVOKE ALL ON ALL SEQUENCES IN SCHEMA %s FROM %s", schemas, role)
          .ifPresent(statements::add);
      onAll("REVOKE ALL ON ROUTINE %s FROM %s", routines, role).ifPresent(statements::add);
    }
    statements.addAll(grants(login, "CONNECT", "SELECT", "SELECT"));
    statements.add(
        "ALTER ROLE %s IN DATABASE %s SET default_transaction_read_only = on"
            .formatted(role, name()));
    return statements;
  }

  /// PostgreSQL cannot exempt one role from PUBLIC, so the other users get its privileges by name.
  private List<String> movedFromPublic(String login) {
    String heirs = others(login, User::writes);
    Stream<String> grants =
        publicWrites.stream()
            .filter(_ -> !heirs.isEmpty())
            .map(each ->
                "%sGRANT %s ON %s TO %s"
                    .formatted(each.prefix(), each.privileges(), each.objects(), heirs));
    Stream<String> revocations =
        publicWrites.stream()
            .map(each ->
                "%sREVOKE %s ON %s FROM PUBLIC"
                    .formatted(each.prefix(), each.privileges(), each.objects()));
    return Stream.concat(grants, revocations).toList();
  }

  /// A restored table has no row-level security, so it stays with its owner.
  private List<String> grants(
      String login, String onDatabase, String onTables, String onSequences) {
    String role = Sql.name(login);
    var statements = new ArrayList<String>();
    statements.add("GRANT %s ON DATABASE %s TO %s".formatted(onDatabase, name(), role));
    Stream.of(
            onAll("GRANT USAGE ON SCHEMA %s TO %s", schemas, role),
            onAll("GRANT " + onTables + " ON ALL TABLES IN SCHEMA %s TO %s", schemas, role),
            onAll("GRANT " + onSequences + " ON ALL SEQUENCES IN SCHEMA %s TO %s", schemas, role),
            onAll("REVOKE ALL ON TABLE %s FROM %s", restoredTables, role))
        .flatMap(Optional::stream)
        .forEach(statements::add);
    String later = "ALTER DEFAULT PRIVILEGES FOR ROLE " + others(login, User::creates) + " GRANT ";
    statements.add(later + "USAGE ON SCHEMAS TO " + role);
    statements.add(later + onTables + " ON TABLES TO " + role);
    statements.add(later + onSequences + " ON SEQUENCES TO " + role);
    return statements;
  }

  private static Optional<String> onAll(String statement, List<String> objects, String role) {
    return objects.isEmpty()
        ? Optional.empty()
        : Optional.of(statement.formatted(String.join(", ", objects), role));
  }

  private String others(String login, Predicate<User> wanted) {
    return Sql.names(
        users.stream().filter(wanted).map(User::name).filter(each -> !each.equals(login)).toList());
  }

  private String name() {
    return Sql.name(database.name());
  }
}
