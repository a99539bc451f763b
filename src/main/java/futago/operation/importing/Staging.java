package futago.operation.importing;

import futago.command.Action;
import futago.command.Content;
import futago.command.Run;
import futago.operation.importing.source.DumpContents;
import futago.spec.ClusterSpec;
import futago.spec.DatabaseEncodings;
import futago.spec.SortLanguage;
import futago.spec.SystemLocale;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// How a dump file gets into the scratch server on the active node.
record Staging(ImportRequest request, ClusterSpec spec, DumpContents dump) {
  /// The copy computes the materialized views anyway. Old dumps even do so before their grants.
  private static final String SKIP_REFRESH =
      "/^-- Name: .*; Type: MATERIALIZED VIEW DATA; /,/^REFRESH /s/^REFRESH MATERIALIZED VIEW"
          + " \\(.*\\);$/UPDATE pg_catalog.pg_class SET relispopulated = true WHERE oid ="
          + " $futago$\\1$futago$::regclass;/";

  /// `pg_dump` clears the search path, but operators and the functions in indexes might need one.
  private static final String USE_ALL_SCHEMAS =
      "SELECT set_config('search_path', string_agg(quote_ident(nspname), ',' ORDER BY nspname <>"
          + " 'public', oid), false) FROM pg_namespace WHERE nspname !~ '^pg_' HAVING"
          + " current_setting('search_path') = '';";

  /// Reports what can be said without loading the file.
  void check(ImportFindings findings) {
    String file = request.source().label();
    DumpContents.Header header = dump.header();
    header.serverVersion().ifPresent(version -> Inspection.checkVersion(version, spec, findings));
    if (header.oldestReader() > Double.parseDouble(spec.postgresql().version())) {
      findings.obstacle(
          "import.file.newer-tool", file, header.oldestReader(), spec.postgresql().version());
    }
    var locales = new Locales(request.locale(), findings);
    if (localeRules(locales).isEmpty() && request.locale().isEmpty()) {
      findings.warning(
          "import.warning.no-locale",
          file,
          sortLanguage(locales)
              .map(SortLanguage::tag)
              .orElseGet(() -> defaultLocale(locales).name()));
    }
    if (!dump.text().samples().isEmpty()) {
      findings.warning(
          "import.warning.recoded",
          file,
          dump.text().recodedFrom().orElseThrow(),
          String.join(" | ", dump.text().samples()));
    }
    if (!dump.text().hasClosingComment()) {
      findings.warning("import.warning.not-a-dump", file);
    }
    findings.warning("import.warning.file", file);
  }

  /// Identifies the content of the scratch server.
  String id() {
    return Import.digest(
        "stage",
        dump.digest(),
        request.locale(),
        spec.postgresql().content().initdbOptions(),
        request.has(ImportRequest.Choice.DROP_OIDS),
        request.exclusions());
  }

  /// Returns the commands that upload the files.
  List<Action> upload() {
    var actions = new ArrayList<Action>(List.of(ImportProgram.makeRoom(dump.bytes())));
    dump.files()
        .forEach((name, file) ->
            actions.add(
                ImportProgram.call("receive", name, Long.toString(file.toFile().length()))
                    .withInput(new Content.LocalFile(file))
                    .within(Run.NO_DEADLINE)));
    return actions;
  }

  JobVariables job() {
    var locales = new Locales(request.locale(), new ImportFindings(request.mode()));
    List<String> rules = localeRules(locales);
    return new JobVariables()
        .set("id", id())
        .set("mode", "stage")
        .set("skipped_objects", request.exclusions().objectPattern())
        .set("format", dump.format().name().toLowerCase(Locale.ROOT).replace('_', '-'))
        .set("transcoding", dump.text().recodedFrom().orElse(""))
        .set("rewriting", rewriting(rules))
        .set(
            "source_version",
            dump.header()
                .serverVersion()
                .orElse(Integer.parseInt(spec.postgresql().version()) * 10_000))
        .set("encoding", encoding())
        .set("locale", defaultLocale(locales).name())
        .set("icu_locale", sortLanguage(locales).map(SortLanguage::tag).orElse(""))
        .list("locales", locales.needed().stream().map(SystemLocale::recipe).toList())
        .set(
            "creates_postgres",
            dump.header().databases().stream()
                .anyMatch(database -> database.name().equals("postgres")))
        .set("is_pg_dump", dump.text().hasClosingComment())
        .set("drops_oids", request.has(ImportRequest.Choice.DROP_OIDS))
        .set("default_owner", spec.postgresql().access().owner().orElse(""));
  }

  /// The encoding of a database that the file does not describe. Shift JIS is only for clients.
  private String encoding() {
    return DatabaseEncodings.named(dump.header().encoding()).orElse(DatabaseEncodings.UTF8);
  }

  /// The locale of a database that the file does not describe, and of all amounts of money.
  private SystemLocale defaultLocale(Locales locales) {
    Stream<SystemLocale> named =
        dump.header().databases().stream()
            .flatMap(database ->
                database.locales().stream()
                    .flatMap(name ->
                        LocaleMapping.find(name, database.encoding().orElse(encoding())).stream()));
    SystemLocale locale =
        Stream.concat(
                named,
                Stream.of(spec.postgresql().content().defaultLocale()).filter(this::suitsAll))
            .filter(each -> each.suits(encoding()))
            .findFirst()
            .orElse(SystemLocale.C);
    return locales.ofDatabase(
        request.source().label(), request.locale().orElse(locale).name(), encoding());
  }

  /// Whether the cluster's own locale can be that of every database in the file. Bytes of unknown
  /// encoding must not be read as UTF-8.
  private boolean suitsAll(SystemLocale locale) {
    return Stream.concat(
            Stream.of(encoding()),
            dump.header().databases().stream().flatMap(database -> database.encoding().stream()))
        .allMatch(encoding ->
            spec.postgresql().content().sortLanguage().isPresent()
                ? encoding.equals(DatabaseEncodings.UTF8)
                : locale.suits(encoding));
  }

  /// Returns the cluster's sort language if neither the file nor the user chooses a locale.
  private Optional<SortLanguage> sortLanguage(Locales locales) {
    return spec.postgresql()
        .content()
        .sortLanguage()
        .filter(_ -> request.locale().isEmpty() && localeRules(locales).isEmpty())
        .filter(_ -> suitsAll(SystemLocale.C_UTF8));
  }

  /// Returns the commands of sed(1) that replace the locales in `CREATE DATABASE`.
  private List<String> localeRules(Locales locales) {
    var rules = new LinkedHashSet<String>();
    for (DumpContents.Database database : dump.header().databases()) {
      for (String name : database.locales()) {
        SystemLocale locale =
            locales.ofDatabase(database.name(), name, database.encoding().orElse(encoding()));
        // Any other character might be special to sed, or be in another encoding.
        String pattern =
            name.replace("'", "\0")
                .replaceAll("[^\\w .@\0-]+", "[^']*")
                .replace(".", "\\.")
                .replace("\0", "''");
        rules.add(
            "%ss/ \\(LOCALE\\|LC_COLLATE\\|LC_CTYPE\\) = '%s'/ \\1 = '%s'/g"
                .formatted(
                    database.encoding().map(each -> "/ ENCODING = '" + each + "'/").orElse(""),
                    pattern,
                    locale.name()));
      }
    }
    return List.copyOf(rules);
  }

  /// Returns the script for sed(1). Apart from the line endings, it leaves the rows alone.
  private String rewriting(List<String> localeRules) {
    var script = new ArrayList<>(List.of("1s/^\\xEF\\xBB\\xBF//"));
    if (dump.text().hasCarriageReturns()) {
      script.add("s/\\r$//");
    }
    script.addAll(request.exclusions().rowDeletions());
    script.add("/^COPY .* FROM stdin;$/,/^\\\\\\.$/b");
    if (dump.text().recodedFrom().isPresent()) {
      script.add("s/^SET client_encoding = '[A-Za-z0-9_]*';$/SET client_encoding = 'UTF8';/");
    }
    script.add(
        "/^-- Name: .*; Type: \\(FUNCTION\\|DOMAIN\\|TABLE\\|.*VIEW\\); /i " + USE_ALL_SCHEMAS);
    script.add(SKIP_REFRESH);
    // The grantor of a membership was the first superuser there, but is not here.
    script.add("s/^\\(GRANT .*\\) GRANTED BY .*;$/\\1;/");
    script.addAll(
        List.of(
            "/^CREATE DATABASE .* WITH TEMPLATE = template0/!b",
            "s/ TABLESPACE = .*;$/;/",
            "s/ LOCALE_PROVIDER = libc//"));
    script.addAll(localeRules);
    return String.join("\n", script);
  }
}
