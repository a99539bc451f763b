package futago.operation.importing;

import futago.cluster.health.StorageMessages;
import futago.command.Secret;
import futago.operation.importing.ImportRequest.Choice;
import futago.operation.importing.catalog.DatabaseContents;
import futago.operation.importing.catalog.SourceServer;
import futago.spec.DatabaseEncodings;
import futago.text.Message;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Finds what would fail or differ in the copy of one database.
record DatabaseChecks(
    ImportRequest request, SourceServer server, DatabaseCopy database, ImportFindings findings) {
  void run() {
    String name = database.name();
    findings.note(
        "import.note.database",
        name,
        StorageMessages.size(database.contents().summary().bytes()),
        database.contents().summary().tables(),
        database.source().encoding(),
        database.collate().name());
    if (!database.settings().isEmpty()) {
      String settings =
          database.settings().entrySet().stream()
              .map(setting -> describe(setting.getKey(), setting.getValue()))
              .collect(Collectors.joining("; "));
      findings.note("import.note.settings", name, settings);
    }
    if (database.source().encoding().equals(DatabaseEncodings.SQL_ASCII)) {
      findings.warning("import.warning.sql-ascii", name);
    }
    boolean isReadOnly =
        database.settings().getOrDefault(Settings.READ_ONLY, "off").matches("(?i)on|t.*|y.*|1");
    if (isReadOnly || (database.source().connectionLimit() == 0 && !request.has(Choice.WRITABLE))) {
      findings.warning("import.warning.read-only", name, Choice.WRITABLE.label());
    }
    checkObjects(name);
    if (request.stopsWriters()) {
      checkStopping(name);
    }
  }

  /// An application's own setting can be a secret, such as `pgrst.jwt_secret`.
  private static String describe(String setting, String value) {
    return setting + " = " + (setting.contains(".") ? Secret.MASK : value);
  }

  private void checkObjects(String name) {
    with("invalid-unique", list -> findings.obstacle("import.obstacle.invalid-index", name, list));
    with("invalid", list -> findings.warning("import.warning.invalid-index", name, list));
    with("foreign-server", list -> findings.warning("import.warning.foreign-server", name, list));
    if (!request.isFile()) {
      with(
          "extension-owner",
          list -> findings.warning("import.warning.extension-owner", name, list));
    }
    if (request.isFile() || !server.identity().superuser()) {
      with("event-trigger", list -> findings.warning("import.warning.event-trigger", name, list));
    }
    if (!database.contents().excluded().isEmpty()) {
      findings.warning(
          "import.warning.excluded", name, String.join(", ", database.contents().excluded()));
    }
    with(
        "unreadable",
        list ->
            findings.obstacle("import.obstacle.unreadable", name, list, server.identity().role()));
    with(
        "oids",
        list -> {
          if (request.has(Choice.DROP_OIDS)) {
            findings.warning("import.warning.oids", name, list);
          } else {
            findings.obstacle("import.obstacle.oids", name, list, Choice.DROP_OIDS.label());
          }
        });
    with(
        "unlogged",
        list ->
            findings.warning(
                request.has(Choice.KEEP_UNLOGGED)
                    ? "import.warning.stay-unlogged"
                    : "import.warning.unlogged",
                name,
                list,
                Choice.KEEP_UNLOGGED.label()));
    with("library", list -> findings.warning("import.warning.library", name, list));
    with("subscription", list -> findings.warning("import.warning.subscription", name, list));
    with("publication", list -> findings.warning("import.warning.publication", name, list));
    if (database.contents().notable("tablespace").isPresent()
        || !database.source().column("dattablespace").equals(Optional.of("1663"))) {
      findings.note("import.note.tablespace", name);
    }
  }

  private void checkStopping(String name) {
    Message alternative = Choice.WRITERS_STOPPED.label();
    if (!database.source().owned()) {
      findings.obstacleToMove(
          "import.obstacle.not-owner", name, server.identity().role(), alternative);
    }
    with(
        "unlockable",
        list ->
            findings.obstacleToMove(
                "import.obstacle.unlockable", name, list, server.identity().role(), alternative));
    if (database.source().prepared() > 0) {
      findings.obstacleToMove("import.obstacle.prepared", name);
    }
    server.clients().stream()
        .filter(client -> client.database().equals(database.source().name()) && !client.stoppable())
        .forEach(client ->
            findings.obstacleToMove(
                "import.obstacle.unstoppable", name, client.role(), server.identity().role()));
  }

  private void with(String what, Consumer<String> report) {
    database.contents().notable(what).map(DatabaseContents.Notable::listed).ifPresent(report);
  }
}
