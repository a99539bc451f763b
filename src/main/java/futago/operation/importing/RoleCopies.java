package futago.operation.importing;

import futago.cluster.sql.Sql;
import futago.command.Secret;
import futago.operation.importing.catalog.SourceServer;
import futago.operation.importing.catalog.SourceServer.Membership;
import futago.operation.importing.catalog.SourceServer.Role;
import futago.platform.SuperuserGroup;
import futago.spec.AccessSpec;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.postgresql.util.PasswordUtil;
import tools.jackson.databind.JsonNode;

/// Decides what becomes of each role of the source, and writes the statements for that.
///
/// @param imported the roles that get their attributes, passwords and settings
/// @param missing the roles to create: the imported ones, and a provider's that a grant refers to
/// @param kept the roles that the cluster has already, and that stay as they are
record RoleCopies(
    SourceServer server, List<Role> imported, List<String> missing, List<String> kept) {
  private static final Pattern PROTECTED = Pattern.compile("postgres|futago_.*");
  private static final Pattern PROVIDERS =
      Pattern.compile(
          "rds(_.*|admin|repladmin|topmgr)|cloudsql.*|alloydb.*|azure(_.*|su)|neon_superuser|supabase_.*admin|_aiven|_do(admin|db).*");

  /// The columns of `pg_roles` and their keywords.
  private static final List<List<String>> ATTRIBUTES =
      Stream.of(
              "rolsuper SUPERUSER",
              "rolinherit INHERIT",
              "rolcreaterole CREATEROLE",
              "rolcreatedb CREATEDB",
              "rolreplication REPLICATION",
              "rolbypassrls BYPASSRLS")
          .map(pair -> List.of(pair.split(" ")))
          .toList();

  /// @param existing the cluster's roles
  /// @param replaceable the role that `apply` has created for the application, if it is still
  ///   unused
  static RoleCopies of(
      SourceServer server,
      List<DatabaseCopy> databases,
      List<String> existing,
      Optional<String> replaceable) {
    Set<String> referenced =
        databases.stream()
            .flatMap(database -> database.source().roles().stream())
            .collect(Collectors.toSet());
    var imported = new ArrayList<Role>();
    var missing = new ArrayList<String>();
    var kept = new ArrayList<String>();
    for (Role role : server.roles()) {
      String name = role.name();
      boolean isExcluded = PROTECTED.matcher(name).matches() || belongsToProvider(name, server);
      boolean exists = existing.contains(name) || name.equals("postgres");
      if (!isExcluded && (!exists || replaceable.equals(Optional.of(name)))) {
        imported.add(role);
      } else if (!isExcluded) {
        kept.add(name);
      }
      if (!exists && (!isExcluded || referenced.contains(name))) {
        missing.add(name);
      }
    }
    return new RoleCopies(server, imported, missing, kept);
  }

  /// A managed service keeps the superusers for itself.
  static boolean belongsToProvider(String role, SourceServer server) {
    return !server.identity().superuser()
        && (server.isSuperuser(role) || PROVIDERS.matcher(role).matches());
  }

  /// Returns the roles that can log in, but whose password the source does not reveal.
  List<String> withoutPassword() {
    return imported.stream()
        .filter(role -> role.has("rolcanlogin") && role.password().isEmpty())
        .map(Role::name)
        .toList();
  }

  /// Until the commit, the new roles cannot log in, and have a comment by which a cleanup finds
  /// them. They get their other rights now, because the load evaluates views as their owners.
  Stream<String> creation() {
    var statements = new ArrayList<String>();
    missing.forEach(name ->
        statements.add(
            "BEGIN; CREATE ROLE %1$s; COMMENT ON ROLE %1$s IS :'unfinished'; COMMIT"
                .formatted(Sql.name(name))));
    imported.stream()
        .filter(role -> missing.contains(role.name()))
        .forEach(role ->
            statements.add(
                "ALTER ROLE %s %s".formatted(Sql.name(role.name()), attributes(role, false))));
    server.memberships().stream()
        .filter(membership ->
            isCopied(membership)
                && (missing.contains(membership.member()) || isHarmlessGroup(membership.role())))
        .map(RoleCopies::grant)
        .forEach(statements::add);
    return statements.stream();
  }

  /// Whether a role of the cluster can join it early, without gaining rights outside of the copies.
  private boolean isHarmlessGroup(String role) {
    return missing.contains(role)
        && !server.isSuperuser(role)
        && server.memberships().stream()
            .filter(each -> each.member().equals(role))
            .allMatch(each -> isHarmlessGroup(each.role()));
  }

  Stream<String> configuration(List<DatabaseCopy> databases, Settings settings) {
    var statements = new ArrayList<String>();
    missing.forEach(name -> statements.add("COMMENT ON ROLE %s IS NULL".formatted(Sql.name(name))));
    for (Role role : imported) {
      String name = Sql.name(role.name());
      statements.add("ALTER ROLE %s %s".formatted(name, attributes(role, role.has("rolcanlogin"))));
      role.comment()
          .ifPresent(text ->
              statements.add("COMMENT ON ROLE %s IS %s".formatted(name, Sql.literal(text))));
      settings
          .ofRole(role.name(), "")
          .forEach((setting, value) ->
              statements.add(
                  "ALTER ROLE %s SET %s".formatted(name, Sql.assignment(setting, value))));
    }
    for (DatabaseCopy database : databases) {
      for (String role : Stream.concat(imported.stream().map(Role::name), kept.stream()).toList()) {
        settings
            .ofRole(role, database.source().name())
            .forEach((setting, value) ->
                statements.add(
                    "ALTER ROLE %s IN DATABASE %s SET %s"
                        .formatted(
                            Sql.name(role),
                            database.temporaryName(),
                            Sql.assignment(setting, value))));
      }
    }
    server.memberships().stream()
        .filter(this::isCopied)
        .map(RoleCopies::grant)
        .forEach(statements::add);
    return statements.stream();
  }

  /// It commits together with the logins, so no superuser is admitted even briefly.
  static Stream<String> superuserRejection(AccessSpec access) {
    return access.allSuperusersAreLocal()
        ? Stream.of(SuperuserGroup.synchronization())
        : Stream.empty();
  }

  private static String attributes(Role role, boolean canLogIn) {
    String flags =
        ATTRIBUTES.stream()
            .map(pair -> (role.has(pair.getFirst()) ? "" : "NO") + pair.getLast())
            .collect(Collectors.joining(" "));
    return "%s %s CONNECTION LIMIT %d%s"
        .formatted(
            flags,
            canLogIn ? "LOGIN" : "NOLOGIN",
            role.catalog().path("rolconnlimit").asInt(),
            role.expires().map(time -> " VALID UNTIL " + Sql.literal(time)).orElse(""));
  }

  /// A provider's `postgres` is no superuser, so its members must not join the cluster's.
  private boolean isCopied(Membership membership) {
    String role = membership.role();
    boolean isAvailable =
        isImported(role)
            || kept.contains(role)
            || role.startsWith("pg_")
            || (role.equals("postgres") && server.isSuperuser(role));
    return isImported(membership.member())
        ? isAvailable
        : isImported(role) && kept.contains(membership.member());
  }

  /// Whether an imported role will be a superuser, or a member of one.
  boolean hasSuperuserRights(String role) {
    return server.isSuperuser(role)
        || server.memberships().stream()
            .filter(membership -> membership.member().equals(role) && isCopied(membership))
            .anyMatch(membership -> hasSuperuserRights(membership.role()));
  }

  private boolean isImported(String name) {
    return imported.stream().anyMatch(role -> role.name().equals(name));
  }

  /// Since 16, each membership has its own options, and the cluster is at least as new as the
  /// source.
  private static String grant(Membership membership) {
    JsonNode row = membership.catalog();
    boolean isAdmin = row.path("admin_option").asBoolean();
    String options =
        row.has("set_option")
            ? " WITH ADMIN %b, INHERIT %b, SET %b"
                .formatted(
                    isAdmin,
                    row.path("inherit_option").asBoolean(),
                    row.path("set_option").asBoolean())
            : isAdmin ? " WITH ADMIN OPTION" : "";
    return "GRANT %s TO %s%s"
        .formatted(Sql.name(membership.role()), Sql.name(membership.member()), options);
  }

  /// Returns the statements that set the passwords.
  ///
  /// @param given the passwords that the user has supplied, by role
  Secret passwords(Map<String, Secret> given) {
    return Secret.of(
        Sql.script(
            imported.stream()
                .flatMap(role ->
                    role
                        .password()
                        .map(hash ->
                            "ALTER ROLE %s PASSWORD %s"
                                .formatted(Sql.name(role.name()), Sql.literal(hash)))
                        .or(() ->
                            Optional.ofNullable(given.get(role.name()))
                                .map(password -> setPassword(role.name(), password)))
                        .stream())));
  }

  /// The hash is computed here, so that the server never sees the password.
  static String setPassword(String role, Secret password) {
    String hash =
        PasswordUtil.encodeScramSha256(
            new String(password.reveal(), StandardCharsets.UTF_8).toCharArray());
    return "ALTER ROLE %s PASSWORD %s".formatted(Sql.name(role), Sql.literal(hash));
  }
}
