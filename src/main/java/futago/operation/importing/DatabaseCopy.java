package futago.operation.importing;

import futago.cluster.sql.Sql;
import futago.operation.importing.catalog.DatabaseContents;
import futago.operation.importing.catalog.SourceServer;
import futago.operation.importing.catalog.SourceServer.Database;
import futago.spec.ContentSpec;
import futago.spec.SystemLocale;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The statements that create the copy of one database, and that put it into service.
///
/// @param name its name in the cluster
/// @param temporaryName its name until it has been compared
/// @param settings by lowercase name
/// @param collations the statements for the predefined collations that it uses
record DatabaseCopy(
    Database source,
    DatabaseContents contents,
    String name,
    String temporaryName,
    SystemLocale collate,
    SystemLocale ctype,
    NavigableMap<String, String> settings,
    List<String> collations) {

  /// The settings that can change what a function or a materialized view computes.
  private static final List<String> LOAD_SETTINGS =
      List.of(
          "timezone",
          "datestyle",
          "intervalstyle",
          "timezone_abbreviations",
          "lc_monetary",
          "lc_numeric",
          "lc_time",
          "default_text_search_config",
          "bytea_output");

  static DatabaseCopy of(
      DatabaseSelection.Selected selected, int number, Locales locales, Settings settings) {
    Database source = selected.source();
    UnaryOperator<String> quotedEquivalent =
        locale -> Sql.literal(locales.equivalent(locale, source.encoding()).name());
    var collations = new ArrayList<String>();
    for (DatabaseContents.Collation collation : selected.contents().collations()) {
      String definition =
          "(LC_COLLATE = %s, LC_CTYPE = %s)"
              .formatted(
                  quotedEquivalent.apply(collation.collate()),
                  quotedEquivalent.apply(collation.ctype()));
      if (collation.predefined()) {
        collations.add(
            "CREATE COLLATION IF NOT EXISTS pg_catalog."
                + Sql.name(collation.name())
                + " "
                + definition);
      }
    }
    return new DatabaseCopy(
        source,
        selected.contents(),
        selected.name(),
        "futago_import_" + number,
        locales.ofDatabase(
            selected.name(), source.column("datcollate").orElseThrow(), source.encoding()),
        locales.ofDatabase(
            selected.name(), source.column("datctype").orElseThrow(), source.encoding()),
        settings.of(selected),
        collations);
  }

  /// Only a superuser can connect until it has its name.
  Stream<String> creation(int clusterVersion) {
    String create =
        "CREATE DATABASE %s TEMPLATE template0 OWNER %s ENCODING %s LC_COLLATE %s LC_CTYPE %s CONNECTION LIMIT 0%s"
            .formatted(
                temporaryName,
                Sql.name(source.owner()),
                Sql.literal(source.encoding()),
                Sql.literal(collate.name()),
                Sql.literal(ctype.name()),
                provider(clusterVersion));
    return Stream.concat(Stream.of(create), source.grants().stream().flatMap(this::privileges));
  }

  /// The provider is always named, because the cluster's template might have another.
  private String provider(int clusterVersion) {
    String locale =
        Sql.literalOrNull(source.column("datlocale").or(() -> source.column("daticulocale")));
    return switch (source.column("datlocprovider").orElse("c")) {
      case "i" ->
          " LOCALE_PROVIDER icu ICU_LOCALE "
              + locale
              + source
                  .column("daticurules")
                  .map(rules -> " ICU_RULES " + Sql.literal(rules))
                  .orElse("");
      case "b" -> " LOCALE_PROVIDER builtin BUILTIN_LOCALE " + locale;
      default ->
          ContentSpec.hasProviders(Integer.toString(clusterVersion)) ? " LOCALE_PROVIDER libc" : "";
    };
  }

  private Stream<String> privileges(List<SourceServer.Grant> grants) {
    return Stream.concat(
        Stream.of(
            "REVOKE ALL ON DATABASE %s FROM PUBLIC, %s"
                .formatted(temporaryName, Sql.name(source.owner()))),
        grants.stream()
            .filter(grant -> grant.privilege().matches("CONNECT|CREATE|TEMPORARY"))
            .map(grant ->
                "GRANT %s ON DATABASE %s TO %s%s"
                    .formatted(
                        grant.privilege(),
                        temporaryName,
                        grant.grantee().isEmpty() ? "PUBLIC" : Sql.name(grant.grantee()),
                        grant.grantable() ? " WITH GRANT OPTION" : "")));
  }

  /// Returns the statements to run in the empty copy, for what `pg_dump` takes for granted.
  ///
  /// @param clusterVersion `pg_dump` keeps the owner of `public` only since 15
  String setup(int clusterVersion) {
    Optional<String> publicSchema =
        contents.summary().publicOwner().isEmpty()
            ? Optional.of("DROP SCHEMA public")
            : contents
                .summary()
                .publicOwner()
                .filter(_ -> clusterVersion < 15)
                .map(owner -> "ALTER SCHEMA public OWNER TO " + Sql.name(owner));
    return Sql.script(Stream.concat(publicSchema.stream(), collations.stream()));
  }

  /// Returns the options of the sessions that load it.
  String loadOptions() {
    return LOAD_SETTINGS.stream()
        .filter(settings::containsKey)
        .map(setting -> option(setting, settings.get(setting)))
        .collect(Collectors.joining(" "));
  }

  String searchPath() {
    return settings.getOrDefault("search_path", "\"$user\", public");
  }

  String pathOption() {
    return option("search_path", searchPath());
  }

  private static String option(String setting, String value) {
    return "-c " + setting + "=" + value.replaceAll("[\\\\\\s]", "\\\\$0");
  }

  Stream<String> configuration() {
    return Stream.concat(
        settings.entrySet().stream()
            .map(setting ->
                "ALTER DATABASE %s SET %s"
                    .formatted(
                        temporaryName, Sql.assignment(setting.getKey(), setting.getValue()))),
        Stream.of(
            "COMMENT ON DATABASE %s IS %s"
                .formatted(temporaryName, Sql.literalOrNull(source.comment()))));
  }

  /// An empty database of the same name steps aside, and is dropped later.
  ///
  /// @param writable whether to lift a connection limit of 0
  Stream<String> renaming(boolean writable) {
    return Stream.of(
        "SELECT format('ALTER DATABASE %%I RENAME TO futago_replaced_%%s', datname, oid) FROM pg_database WHERE datname = %s \\gexec"
            .formatted(Sql.literal(name)),
        "ALTER DATABASE %s CONNECTION LIMIT %d IS_TEMPLATE %b"
            .formatted(
                temporaryName,
                writable && source.connectionLimit() == 0 ? -1 : source.connectionLimit(),
                source.catalog().path("datistemplate").asBoolean()),
        "ALTER DATABASE %s RENAME TO %s".formatted(temporaryName, Sql.name(name)));
  }
}
