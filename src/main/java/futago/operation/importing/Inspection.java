package futago.operation.importing;

import futago.cluster.sql.QueryException;
import futago.cluster.sql.Sql;
import futago.command.Secret;
import futago.operation.ClusterContext;
import futago.operation.importing.catalog.CatalogReader;
import futago.operation.importing.catalog.SourceServer;
import futago.platform.Platform;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import futago.stage.DatabaseSoftware;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Inspects a source and the cluster, without changing either, and works out the transfer.
///
/// @param destination empty before the cluster is built
record Inspection(
    ImportRequest request,
    ClusterContext cluster,
    Platform platform,
    Optional<Destination> destination,
    RolePasswords passwords,
    ImportFindings findings) {
  private static final int OLDEST_SOURCE = 90_200;

  /// Returns the transfer; empty if the source cannot be inspected.
  Optional<Transfer> run(CatalogReader reader) throws RemoteException, InterruptedException {
    int version = reader.identity().version();
    if (!request.isFile()) {
      findings.note(
          "import.note.version", majorVersion(version), cluster.spec().postgresql().version());
    }
    checkVersion(version, cluster.spec(), findings);
    if (version < OLDEST_SOURCE) {
      findings.obstacle("import.obstacle.too-old", majorVersion(version));
      return Optional.empty();
    }
    try {
      return Optional.of(inspect(reader, reader.server()));
    } catch (QueryException e) {
      findings.obstacle("import.obstacle.catalog", e.getMessage());
      return Optional.empty();
    }
  }

  /// PostgreSQL cannot load the dump of a newer version.
  static void checkVersion(int version, ClusterSpec spec, ImportFindings findings) {
    int major = version / 10_000;
    if (major > Double.parseDouble(spec.postgresql().version())) {
      findings.obstacle(
          "import.obstacle.newer", majorVersion(version), spec.postgresql().version());
    }
  }

  private static String majorVersion(int version) {
    return version >= 100_000
        ? Integer.toString(version / 10_000)
        : version / 10_000 + "." + version / 100 % 100;
  }

  private Transfer inspect(CatalogReader reader, SourceServer server)
      throws RemoteException, InterruptedException {
    Optional<Destination.Server> own =
        destination.isPresent() ? Optional.of(destination.get().server()) : Optional.empty();
    var locales = new Locales(request.locale(), findings);
    var settings =
        new Settings(request, server, own.map(Destination.Server::settings), locales, findings);
    var databases = new ArrayList<DatabaseCopy>();
    for (DatabaseSelection.Selected selected :
        new DatabaseSelection(request, cluster.spec(), reader, server, findings).select()) {
      databases.add(DatabaseCopy.of(selected, databases.size() + 1, locales, settings));
      new DatabaseChecks(request, server, databases.getLast(), findings).run();
    }
    if (own.isPresent()) {
      checkNames(databases, own.get(), server);
    }

    Optional<String> unusedOwner =
        cluster
            .spec()
            .postgresql()
            .access()
            .owner()
            .filter(role -> own.stream().noneMatch(each -> each.rolesInUse().contains(role)));
    RoleCopies roles =
        RoleCopies.of(
            server, databases, own.map(Destination.Server::roles).orElse(List.of()), unusedOwner);
    String configuration =
        Sql.script(
            Stream.of(
                    roles.configuration(databases, settings),
                    RoleCopies.superuserRejection(cluster.spec().postgresql().access()),
                    databases.stream().flatMap(DatabaseCopy::configuration))
                .flatMap(part -> part));

    var nodes =
        new NodeChecks(
            cluster,
            new DatabaseSoftware(platform, cluster.spec().postgresql().version()),
            destination,
            findings);
    List<String> missingExtensions = nodes.checkExtensions(databases);
    nodes.checkLocales(locales.needed());
    nodes.checkSpace(
        databases.stream().mapToLong(database -> database.contents().summary().bytes()).sum(),
        own.map(Destination.Server::walBytes));
    String libraries =
        own.map(Destination.Server::settings)
            .orElse(cluster.spec().postgresql().settings())
            .getOrDefault(CatalogReader.LIBRARIES, "");
    databases.forEach(database -> nodes.checkLibraries(database, libraries));

    if (!request.isFile()) {
      new LossChecks(request, reader, server, databases, findings)
          .run(own, cluster.spec().postgresql().settings());
    }
    var control = new SourceControl(server, databases, maintenanceDatabase(reader, databases));
    var logins = new LoginChecks(cluster.spec(), server, roles, findings);
    logins.checkClients(databases.stream().map(database -> database.source().name()).toList());
    List<String> unknown =
        roles.withoutPassword().stream()
            .filter(role -> !isKeptWithoutPassword(role, roles))
            .toList();
    boolean asks = request.mode() == ImportRequest.Mode.MOVE && !findings.hasObstacles();
    Map<String, Secret> given = passwords.obtain(unknown, cluster.secrets(), asks);
    logins.checkDrivers(unknown);
    logins.checkSuperuser(databases);
    logins.checkRoles(unknown.stream().filter(role -> !given.containsKey(role)).toList());
    return new Transfer(
        request,
        server,
        databases,
        roles,
        configuration,
        given,
        locales.needed(),
        missingExtensions,
        control);
  }

  /// The application's role keeps the password that it got during the build, unless the source has
  /// one.
  private boolean isKeptWithoutPassword(String role, RoleCopies roles) {
    return request.isFile() && !roles.missing().contains(role);
  }

  private void checkNames(List<DatabaseCopy> databases, Destination.Server own, SourceServer server)
      throws RemoteException, InterruptedException {
    if (own.started().equals(server.identity().started())) {
      findings.obstacle("import.obstacle.itself");
    }
    for (DatabaseCopy database : databases) {
      if (!own.databases().contains(database.name())) {
        continue;
      }
      if (destination.orElseThrow().isEmpty(database.name())) {
        findings.note("import.note.replaces", database.name());
      } else {
        findings.obstacleToMove("import.obstacle.holds-data", database.name());
      }
    }
  }

  /// Returns a database of the source that is not imported, from which the others can be closed.
  private String maintenanceDatabase(CatalogReader reader, List<DatabaseCopy> databases)
      throws RemoteException, InterruptedException {
    SourceServer.Identity identity = reader.identity();
    if (identity.standby() && identity.version() < 100_000) {
      findings.obstacle("import.obstacle.old-standby");
    }
    if (!request.stopsWriters()) {
      return reader.entry();
    }
    Message alternative = ImportRequest.Choice.WRITERS_STOPPED.label();
    if (identity.standby() || (identity.version() < 90_500 && !identity.superuser())) {
      findings.obstacleToMove("import.obstacle.cannot-stop", alternative);
    }
    if (databases.stream().noneMatch(database -> database.source().name().equals(reader.entry()))) {
      return reader.entry();
    }
    try {
      return CatalogReader.open(reader.session(), List.of("template1")).entry();
    } catch (QueryException e) {
      findings.obstacleToMove(
          "import.obstacle.no-maintenance-database", e.getMessage(), alternative);
      return reader.entry();
    }
  }
}
