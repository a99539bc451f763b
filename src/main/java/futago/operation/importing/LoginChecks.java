package futago.operation.importing;

import futago.operation.importing.catalog.SourceServer;
import futago.operation.importing.catalog.SourceServer.Client;
import futago.operation.importing.catalog.SourceServer.Role;
import futago.spec.AccessSpec;
import futago.spec.ClusterSpec;
import futago.spec.Networks;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Finds who could log in to the source, but not to the cluster.
record LoginChecks(
    ClusterSpec spec, SourceServer server, RoleCopies roles, ImportFindings findings) {

  /// @param withoutPassword the roles for which no password is known
  void checkRoles(List<String> withoutPassword) {
    report(
        roles.imported().stream().map(Role::name),
        names -> findings.note("import.note.roles", names));
    report(
        roles.imported().stream()
            .filter(role -> !roles.missing().contains(role.name()) && role.password().isPresent())
            .map(Role::name),
        names -> findings.warning("import.warning.role-replaced", names));
    report(roles.kept().stream(), names -> findings.warning("import.warning.roles-kept", names));
    report(
        withoutPassword.stream(),
        names ->
            findings.warning(
                "import.warning.no-password",
                names,
                RolePasswords.variable(withoutPassword.getFirst())));
    report(
        loginRoles()
            .filter(role -> role.password().filter(hash -> hash.startsWith("md5")).isPresent())
            .map(Role::name),
        names -> findings.warning("import.warning.md5", names));
    AccessSpec access = spec.postgresql().access();
    report(
        loginRoles().map(Role::name).filter(roles::hasSuperuserRights),
        names ->
            findings.warning(
                access.allSuperusersAreLocal()
                    ? "import.warning.superusers-rejected"
                    : "import.warning.superusers",
                names));
    if (access.requiresTls()) {
      findings.note("import.note.tls");
    }
    report(
        server.roles().stream()
            .map(Role::name)
            .filter(name -> !name.equals("postgres") && RoleCopies.belongsToProvider(name, server)),
        names -> findings.note("import.note.provider-roles", names));
  }

  private Stream<Role> loginRoles() {
    return roles.imported().stream().filter(role -> role.has("rolcanlogin"));
  }

  /// @param databases the source's names of the imported databases
  void checkClients(List<String> databases) {
    List<Client> clients =
        server.clients().stream().filter(client -> databases.contains(client.database())).toList();
    report(
        clients.stream()
            .filter(client -> isRemote(client) && !isAdmitted(client.address()))
            .map(Client::address),
        addresses ->
            findings.obstacleToMove(
                "import.obstacle.clients", addresses, spec.postgresql().clientsInOneLine()));
    report(
        clients.stream().filter(client -> !isRemote(client)).map(Client::role),
        names ->
            findings.warning(
                "import.warning.local-clients", names, spec.postgresql().clientsInOneLine()));
  }

  /// @param getScram the roles whose password Futago has to set
  void checkDrivers(List<String> getScram) {
    report(getScram.stream(), names -> findings.warning("import.warning.scram", names));
  }

  /// The application might be stopped now, so tables that only postgres can use count too.
  void checkSuperuser(List<DatabaseCopy> databases) {
    for (DatabaseCopy database : databases) {
      String name = database.source().name();
      boolean ownsAll =
          database
              .contents()
              .notable("of-postgres")
              .filter(tables -> tables.count() >= database.contents().summary().tables())
              .isPresent();
      if (ownsAll
          || server.clients().stream()
              .anyMatch(
                  client -> client.role().equals("postgres") && client.database().equals(name))) {
        findings.warning(
            spec.postgresql().access().superuserIsLocal()
                ? "import.warning.postgres-local"
                : "import.warning.postgres-password",
            database.name());
      }
      report(
          server.settings().stream()
              .filter(setting ->
                  setting.role().equals("postgres")
                      && List.of("", name).contains(setting.database()))
              .map(SourceServer.Setting::name),
          names -> findings.warning("import.warning.postgres-settings", database.name(), names));
    }
  }

  private static boolean isRemote(Client client) {
    return !client.address().matches("|127\\..*|::1");
  }

  private boolean isAdmitted(String address) {
    String host = address.replaceFirst("^::ffff:(?=\\d+\\.)|%.*", "");
    return spec.postgresql().clients().stream()
        .anyMatch(
            network -> Networks.covers(network, host + (host.contains(":") ? "/128" : "/32")));
  }

  private static void report(Stream<String> names, Consumer<String> report) {
    names.distinct().reduce((one, other) -> one + ", " + other).ifPresent(report);
  }
}
