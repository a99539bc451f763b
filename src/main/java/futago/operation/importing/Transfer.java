package futago.operation.importing;

import futago.cluster.sql.Sql;
import futago.command.Secret;
import futago.operation.importing.catalog.SourceServer;
import futago.spec.ContentSpec;
import futago.spec.SystemLocale;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Everything that the node's job needs to copy the databases.
///
/// @param configuration the statements that give the roles and databases their rights and settings
/// @param passwords the passwords that the user has supplied, by role
/// @param locales the locales that both nodes need
/// @param missingExtensions the extensions that a node lacks
record Transfer(
    ImportRequest request,
    SourceServer server,
    List<DatabaseCopy> databases,
    RoleCopies roles,
    String configuration,
    Map<String, Secret> passwords,
    List<SystemLocale> locales,
    List<String> missingExtensions,
    SourceControl control) {

  /// The databases' names in the cluster.
  List<String> names() {
    return each(DatabaseCopy::name);
  }

  boolean stopsWriters() {
    return request.mode() == ImportRequest.Mode.MOVE && request.stopsWriters();
  }

  /// Returns the secrets that must not appear in any output.
  Set<Secret> secrets() {
    Stream<Secret> hashes =
        roles.imported().stream().flatMap(role -> role.password().stream()).map(Secret::of);
    return Stream.concat(hashes, passwords.values().stream()).collect(Collectors.toSet());
  }

  /// Returns what the load of the schemas needs.
  ///
  /// @param first the statements that precede the creation of the roles and databases
  JobVariables schemas(SourceAccess access, Destination destination, Stream<String> first) {
    int clusterVersion = Integer.parseInt(destination.spec().postgresql().version());
    Stream<String> creation =
        Stream.concat(
            roles.creation(),
            databases.stream().flatMap(database -> database.creation(clusterVersion)));
    return access
        .variables()
        .set("source_version", server.identity().version())
        .set("source_options", SourceControl.sessionOptions(server.identity().version()))
        .set("hidden_schemas", request.exclusions().schemaPattern())
        .set("skipped_extensions", request.exclusions().extensionPattern())
        .list("names", each(database -> database.source().name()))
        .list("targets", names())
        .list("copies", each(DatabaseCopy::temporaryName))
        .list("encodings", each(database -> database.source().encoding()))
        .list("load_options", each(DatabaseCopy::loadOptions))
        .list("path_options", each(DatabaseCopy::pathOption))
        .list("search_paths", each(DatabaseCopy::searchPath))
        .list("setup_sql", each(database -> database.setup(clusterVersion)))
        .set("create_sql", Sql.script(Stream.concat(first, creation)));
  }

  JobVariables job(String id, SourceAccess access, Destination destination) {
    boolean isMove = request.mode() == ImportRequest.Mode.MOVE;
    JobVariables job =
        schemas(access, destination, Stream.empty())
            .set("id", id)
            .set("mode", isMove ? "move" : "rehearse")
            .set(
                "expected_bytes",
                Math.max(
                    1,
                    databases.stream()
                        .mapToLong(database -> database.contents().summary().bytes())
                        .sum()))
            .set("keeps_unlogged", request.has(ImportRequest.Choice.KEEP_UNLOGGED))
            .secret("settings_sql", Secret.of(configuration));
    if (isMove) {
      boolean writable = request.has(ImportRequest.Choice.WRITABLE);
      job.secret("password_sql", roles.passwords(passwords))
          .set("default_owner", destination.spec().postgresql().access().owner().orElse(""))
          .set(
              "rename_sql",
              Sql.script(databases.stream().flatMap(database -> database.renaming(writable))));
    }
    if (stopsWriters()) {
      job.set("stops_writers", true)
          .set("maintenance_database", control.database())
          .set("stop_sql", control.stop())
          .set("close_sql", control.close())
          .set("reopen_sql", control.reopen());
    }
    return job;
  }

  private List<String> each(Function<DatabaseCopy, String> value) {
    return databases.stream().map(value).toList();
  }

  /// Returns the fields that `cluster.json` needs, so that a new node gets the same locales and
  /// extensions; empty if it has them.
  Optional<String> fieldsToAdd(ContentSpec content) {
    var fields = new ArrayList<String>();
    List<String> known = content.locales().stream().map(SystemLocale::name).toList();
    List<String> needed = locales.stream().map(SystemLocale::name).toList();
    if (!known.containsAll(needed)) {
      // The first locale is that of new databases, which an import must not change.
      fields.add(
          field(
              "locale", known.isEmpty() ? List.of(content.defaultLocale().name()) : known, needed));
    }
    List<String> extensions = NodeChecks.extensionsOf(databases);
    if (!content.extensions().containsAll(extensions)) {
      fields.add(field("extensions", content.extensions(), extensions));
    }
    return fields.stream().reduce((one, other) -> one + ", " + other);
  }

  private static String field(String name, List<String> present, List<String> added) {
    return Stream.concat(present.stream(), added.stream())
        .distinct()
        .collect(Collectors.joining("\", \"", "\"" + name + "\": [\"", "\"]"));
  }
}
