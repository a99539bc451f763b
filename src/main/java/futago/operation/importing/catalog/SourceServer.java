package futago.operation.importing.catalog;

import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/// What all databases of a source share. See `identity.sql` and `server.sql`.
public record SourceServer(
    Identity identity,
    List<Database> databases,
    List<Role> roles,
    List<Membership> memberships,
    List<Setting> settings,
    List<Client> clients) {

  /// The server and the login.
  ///
  /// @param version as `server_version_num`
  /// @param started the server's start time, which tells it from any other server
  public record Identity(
      int version, String role, boolean superuser, boolean standby, String started) {}

  /// A database.
  ///
  /// @param permitted whether the importing role may connect to it
  /// @param owned whether the importing role may alter it
  /// @param catalog its row of `pg_database`
  /// @param grants empty if it has the default privileges
  /// @param roles the roles that its objects and grants refer to
  /// @param prepared the number of its prepared transactions
  public record Database(
      String name,
      String encoding,
      String owner,
      boolean permitted,
      boolean owned,
      Optional<String> comment,
      JsonNode catalog,
      Optional<List<Grant>> grants,
      List<String> roles,
      int prepared) {
    /// Returns a column of `pg_database`; empty if it is null, or if this version lacks it.
    public Optional<String> column(String column) {
      return Optional.of(catalog.path(column))
          .filter(value -> value.isValueNode() && !value.isNull())
          .map(JsonNode::asString);
    }

    public boolean allowsConnections() {
      return catalog.path("datallowconn").asBoolean();
    }

    public int connectionLimit() {
      return catalog.path("datconnlimit").asInt();
    }
  }

  /// A privilege on a database.
  ///
  /// @param grantee empty for `PUBLIC`
  public record Grant(String grantee, String privilege, boolean grantable) {}

  /// A role.
  ///
  /// @param catalog its row of `pg_roles`
  /// @param password its hash; only a superuser can read it
  public record Role(
      String name,
      Optional<String> comment,
      JsonNode catalog,
      Optional<String> expires,
      Optional<String> password) {
    /// Returns a flag of `pg_roles`, such as `rolsuper`.
    public boolean has(String attribute) {
      return catalog.path(attribute).asBoolean(false);
    }

    @Override
    public String toString() {
      return name;
    }
  }

  /// A role's membership in another.
  ///
  /// @param catalog its row of `pg_auth_members`
  public record Membership(String role, String member, JsonNode catalog) {}

  /// A setting of `ALTER DATABASE` or `ALTER ROLE`.
  ///
  /// @param database empty for all databases
  /// @param role empty for all roles
  public record Setting(String database, String role, String name, String value) {}

  /// A connected client.
  ///
  /// @param address empty for a local socket, or if the importing role may not see it
  /// @param stoppable whether the importing role may end the session
  public record Client(String database, String role, String address, boolean stoppable) {}

  public Optional<Database> database(String name) {
    return databases.stream().filter(database -> database.name().equals(name)).findFirst();
  }

  public boolean isSuperuser(String name) {
    return roles.stream().anyMatch(role -> role.name().equals(name) && role.has("rolsuper"));
  }
}
