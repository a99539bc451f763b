package futago.cluster.catalog;

import futago.cluster.sql.QueryException;
import futago.cluster.sql.Rows;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import futago.text.Message;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The databases and logins of a cluster, and who can reach what.
///
/// @param allDatabases includes the templates
/// @param roles includes groups and Futago's own roles
public record Catalog(
    ClusterSpec spec,
    boolean hasTls,
    List<Database> allDatabases,
    List<Login> roles,
    Map<Pair, Access> accesses,
    List<RestoredTable> restoredTables) {

  record Pair(String login, String database) {}

  private record Server(boolean hasTls) {}

  private record Grant(String login, String database, Access access) {}

  public static Catalog read(ActiveServer server)
      throws QueryException, RemoteException, InterruptedException {
    return read(server, _ -> true);
  }

  /// Reads only part of the catalog.
  ///
  /// @param inspected selects the databases whose privileges and restored tables are read
  public static Catalog read(ActiveServer server, Predicate<String> inspected)
      throws QueryException, RemoteException, InterruptedException {
    Rows shared = Rows.query(server, ActiveServer.MAINTENANCE, "databases/catalog", Map.of());
    List<Database> databases = shared.all("database", Database.class);
    Rows contents =
        DatabaseContents.read(
            server,
            databases.stream()
                .filter(each -> each.allowsConnections() && !each.isBuiltInTemplate())
                .map(Database::name)
                .filter(inspected)
                .toList());
    return new Catalog(
        server.spec(),
        shared.single("server", Server.class).hasTls(),
        databases,
        shared.all("login", Login.class),
        contents.all("access", Grant.class).stream()
            .collect(
                Collectors.toMap(each -> new Pair(each.login(), each.database()), Grant::access)),
        contents.all("restored", RestoredTable.class));
  }

  /// Lists the tables of a database that a backup contains, qualified and quoted.
  public static List<String> tables(ActiveServer server, String database)
      throws QueryException, RemoteException, InterruptedException {
    return Rows.query(server, database, "databases/tables", Map.of()).texts("table", "name");
  }

  /// The databases that a user works with.
  public List<Database> databases() {
    return allDatabases.stream().filter(each -> !each.isBuiltInTemplate()).toList();
  }

  /// The logins of people and applications.
  public List<Login> logins() {
    return roles.stream()
        .filter(each -> !each.isGroup())
        .filter(each -> each.name().equals("postgres") || !Login.isReserved(each.name(), spec))
        .toList();
  }

  public Optional<Database> database(String name) {
    return allDatabases.stream().filter(each -> each.name().equals(name)).findFirst();
  }

  public Optional<Login> role(String name) {
    return roles.stream().filter(each -> each.name().equals(name)).findFirst();
  }

  /// Returns what a login can do in each database that it can connect to, the most first.
  public SequencedMap<String, Access> accessOf(Login login) {
    var all = new LinkedHashMap<String, Access>();
    databases().stream()
        .filter(each -> each.allowsConnections() && login.databases().contains(each.name()))
        .map(each -> Map.entry(each.name(), accessOf(login, each)))
        .sorted(Map.Entry.comparingByValue())
        .forEach(each -> all.put(each.getKey(), each.getValue()));
    return all;
  }

  /// Returns the database in which a login can do the most.
  public Optional<String> mainDatabaseOf(Login login) {
    return accessOf(login).keySet().stream().findFirst();
  }

  /// Returns what a login could do in a database if it could connect.
  public Access accessOf(Login login, Database database) {
    return login.isSuperuser()
        ? Access.OWNER
        : accesses.getOrDefault(new Pair(login.name(), database.name()), Access.UNKNOWN);
  }

  /// Describes what a login can reach.
  public Message describeAccess(Login login) {
    if (login.isSuperuser()) {
      return Message.of("databases.access.superuser");
    }
    return accessOf(login).entrySet().stream()
        .map(
            each -> Message.of("databases.access.entry", each.getKey(), each.getValue().describe()))
        .reduce((one, other) -> Message.of("databases.list", one, other))
        .orElse(Message.of("databases.access.none"));
  }

  /// Describes who can connect to a database.
  public Message describeLogins(Database database) {
    if (!database.allowsConnections()) {
      return Message.of("databases.logins.closed");
    }
    if (database.isOpen()) {
      return Message.of("databases.logins.all");
    }
    String names =
        logins().stream()
            .filter(each -> !each.isSuperuser() && each.databases().contains(database.name()))
            .map(Login::name)
            .collect(Collectors.joining(", "));
    return names.isEmpty()
        ? Message.of("databases.logins.superusers")
        : Message.of("databases.logins.some", names);
  }
}
