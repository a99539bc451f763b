package futago.operation.importing;

import futago.cluster.sql.QueryException;
import futago.operation.importing.catalog.CatalogReader;
import futago.operation.importing.catalog.DatabaseContents;
import futago.operation.importing.catalog.SourceServer;
import futago.operation.importing.catalog.SourceServer.Database;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Decides which databases of a source are imported, and under which names.
record DatabaseSelection(
    ImportRequest request,
    ClusterSpec spec,
    CatalogReader reader,
    SourceServer server,
    ImportFindings findings) {
  /// The scratch server's database for a dump that names none.
  private static final String UNNAMED = "futago_unnamed";

  private static final Pattern RESERVED = Pattern.compile("postgres|template[01]|futago_.*");

  /// A database to import.
  ///
  /// @param name its name in the cluster
  record Selected(Database source, DatabaseContents contents, String name) {}

  List<Selected> select() throws RemoteException, InterruptedException {
    List<String> named = request.namedDatabases();
    var selected = new ArrayList<Selected>();
    for (Database database : server.databases()) {
      boolean isNamed = named.contains(database.name());
      if (isNamed || named.isEmpty() || isUnnamed(database)) {
        read(database, isNamed)
            .flatMap(contents -> name(database).map(name -> new Selected(database, contents, name)))
            .ifPresent(selected::add);
      }
    }
    String all =
        server.databases().stream()
            .filter(each -> !isUnnamed(each))
            .map(Database::name)
            .collect(Collectors.joining(", "));
    if (named.size() > 1 || selected.stream().noneMatch(each -> isUnnamed(each.source()))) {
      named.stream()
          .filter(name -> server.database(name).isEmpty())
          .forEach(name -> findings.obstacle("import.obstacle.no-such-database", name, all));
    }
    if (selected.isEmpty() && !findings.hasObstacles()) {
      findings.obstacle("import.obstacle.no-database");
    }
    if (selected.size() > 1 && request.newName().isPresent()) {
      findings.obstacle(
          "import.obstacle.several",
          selected.stream().map(each -> each.source().name()).collect(Collectors.joining(", ")));
    }
    return selected;
  }

  private boolean isUnnamed(Database database) {
    return request.isFile() && database.name().equals(UNNAMED);
  }

  /// Returns the contents, unless the database cannot be imported or is not worth it.
  private Optional<DatabaseContents> read(Database database, boolean isNamed)
      throws RemoteException, InterruptedException {
    ImportFindings.Severity severity =
        isNamed ? ImportFindings.Severity.OBSTACLE : ImportFindings.Severity.WARNING;
    if (!database.allowsConnections() || database.connectionLimit() == -2) {
      findings.add(severity, Message.of("import.skipped.closed", database.name()));
      return Optional.empty();
    }
    boolean belongsToProvider =
        !database.owned()
            && !database.name().equals("postgres")
            && RoleCopies.belongsToProvider(database.owner(), server);
    if (!database.permitted() || (belongsToProvider && !isNamed)) {
      findings.add(
          severity,
          Message.of(
              "import.skipped.foreign",
              database.name(),
              database.owner(),
              server.identity().role()));
      return Optional.empty();
    }
    try {
      DatabaseContents contents = reader.contents(database.name(), request.exclusions());
      boolean isUnused =
          isUnnamed(database)
              ? !contents.summary().used()
              : database.name().equals("postgres") && contents.summary().tables() == 0;
      return Optional.of(contents).filter(_ -> isNamed || !isUnused);
    } catch (QueryException e) {
      boolean mightBeUnused = !isNamed && database.name().equals("postgres");
      findings.add(
          mightBeUnused ? ImportFindings.Severity.WARNING : ImportFindings.Severity.OBSTACLE,
          Message.of("import.skipped.unreadable", database.name(), e.getMessage()));
      return Optional.empty();
    }
  }

  private Optional<String> name(Database database) {
    Optional<String> name = request.newName().or(() -> defaultName(database));
    if (name.isEmpty()) {
      findings.obstacle("import.obstacle.no-name");
    } else if (RESERVED.matcher(name.get()).matches()) {
      findings.obstacle("import.obstacle.reserved-name", name.get());
      return Optional.empty();
    }
    return name;
  }

  private Optional<String> defaultName(Database database) {
    if (isUnnamed(database)) {
      return request.databases().stream().findFirst().or(spec.postgresql().access()::database);
    }
    if (database.name().equals("postgres")) {
      findings.warning("import.warning.postgres-database", "postgres_imported");
      return Optional.of("postgres_imported");
    }
    return Optional.of(database.name());
  }
}
