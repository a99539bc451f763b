package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Imports our own inputs, which were written after known hazards, from real old servers.
@Tag("import")
class ImportInputsTest {
  private static final Path INPUTS = Path.of("src/test/resources/import/inputs");
  private static final Pattern VERSION = Pattern.compile("-- source: (\\S+)");
  private static final Pattern LOGIN = Pattern.compile("-- dump as: (\\w+):(\\S+)");
  private static final Pattern CHECK =
      Pattern.compile("-- check: (\\S+) (\\w+)(?::(\\S+))? \\| (.*)");

  @TempDir private Path home;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          01-ordinary          | large objects: 1
          02-locale-missing    | sales sorts text as its source does
          03-locale-silent     | database app is empty, and will be replaced
          04-windows-locale    | gets the locale ja_JP.UTF-8 in place of Japanese_Japan.932
          05-euc-jp            | encoding EUC_JP
          06-sql-ascii         | copied byte for byte
          07-time-zone         | timezone = Asia/Tokyo
          08-md5-password      | MD5 passwords: app
          09-money             | lc_monetary = ja_JP.UTF-8
          11-tablespace        | uses tablespaces
          13-public-schema     | stock equals its source
          15-search-path       | public.addresses is equal. Rows: 2
          16-unlogged          | become ordinary tables: public.baskets
          17-managed           | provider_admin belongs to provider_admin
          18-postgres-nologin  | superusers that can log in over the network: boss
          19-many-types        | public.every_type is equal. Rows: 4
          21-read-only-source  | frozen is read-only
          """)
  void aSourceIsMoved(String name, String expected) throws Exception {
    String script = Files.readString(INPUTS.resolve(name + ".sql"));
    try (var host = new ImportHost(home)) {
      String uri = startSource(host, script);
      String superuser =
          host.onCluster("postgres", "SELECT * FROM pg_authid WHERE rolname = 'postgres'");

      assertThat(host.imports(uri)).contains(expected);

      assertThat(host.onCluster("postgres", "SELECT * FROM pg_authid WHERE rolname = 'postgres'"))
          .isEqualTo(superuser);
      if (script.contains("-- after: crash")) {
        host.crash();
      }
      String administrator = script.contains("boss") ? "boss" : "postgres";
      for (MatchResult check : CHECK.matcher(script).results().toList()) {
        String database = check.group(1);
        host.tryOnSource(
            "postgres",
            administrator,
            "ALTER DATABASE %s ALLOW_CONNECTIONS true".formatted(database));
        KernelNode.Result onSource = host.tryOnSource(database, check.group(2), check.group(4));
        String onCluster =
            check.group(3) == null
                ? host.onCluster(database, check.group(4))
                : host.asClient(database, check.group(2), check.group(3), check.group(4))
                    .output()
                    .strip();
        assertThat(onSource.status()).as(onSource.output()).isZero();
        assertThat(onCluster).as(check.group()).isEqualTo(onSource.answer().strip());
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          10-extension-gone | members | chkpass .for example in the column public.logins.secret
          12-with-oids      | legacy  | have OIDs.*public.cards.*TABLE visits.*abstime
          14-newer-source   | modern  | "postgresql.version": "18"
          20-damaged-source | worn    | Key .parent.=.7. is not present
          """)
  void aSourceIsRefusedAndStaysWritable(String name, String database, String cause)
      throws Exception {
    try (var host = new ImportHost(home)) {
      String uri = startSource(host, Files.readString(INPUTS.resolve(name + ".sql")));

      assertThat(host.refuses(uri)).containsPattern("(?s)" + cause);

      assertThat(
              host.onSource(
                  database,
                  "CREATE TABLE later (); SELECT max(datconnlimit) = min(datconnlimit) FROM"
                      + " pg_database"))
          .isEqualTo("t");
    }
  }

  private static String startSource(ImportHost host, String script) throws Exception {
    host.startSource(VERSION.matcher(script).results().findFirst().orElseThrow().group(1), script);
    Matcher login = LOGIN.matcher(script);
    if (!login.find()) {
      return ImportHost.URI;
    }
    host.cli.environment.put("FUTAGO_SOURCE_PASSWORD", login.group(2));
    return ImportHost.URI.replace("postgres@", login.group(1) + "@");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "plain.sql",
        "sjis.sql",
        "custom.backup",
        "archive.tar",
        "directory",
        "plain.sql.gz",
        "all-clean.sql",
        "newer-tool.sql",
        "windows.sql",
        "utf16-intact.sql"
      })
  void aFileIsLoaded(String file) throws Exception {
    try (var host = new ImportHost(home)) {
      host.cli.environment.put("FUTAGO_ROLE_PASSWORD_CLERK", "clerk's password");
      String databases = host.onCluster("postgres", "SELECT oid, datname FROM pg_database");

      assertThat(
              host.imports(INPUTS.resolve("files").resolve(file).toString(), "--database", "shop"))
          .contains("public.customers is equal. Rows: 40");

      String rows =
          Files.readString(INPUTS.resolve("files/plain.sql"))
              .replaceAll("(?s).*FROM stdin;\n|\\\\\\.\n.*", "");
      assertThat(
              host.asClient("shop", "clerk", "clerk's password", "COPY customers TO STDOUT")
                  .output())
          .isEqualTo(rows);
      assertThat(
              host.onCluster(
                  "shop",
                  "SELECT tableowner, nextval('customers_id_seq') FROM pg_tables WHERE tablename ="
                      + " 'customers'"))
          .isEqualTo("clerk|41");
      assertThat(host.onCluster("postgres", "SELECT oid, datname FROM pg_database"))
          .contains(databases.lines().toList());
      assertThat(host.sh("ls -A /var/lib/futago-import")).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          newer-tool.backup   | written by pg_dump 17 or later
          utf16-garbled.sql   | is garbled
          utf16-custom.backup | pg_dump -f
          cut.sql             | is cut off
          cut.backup          | is cut off
          """)
  void aFileIsRefused(String file, String cause) throws Exception {
    try (var host = new ImportHost(home)) {
      assertThat(host.refuses(INPUTS.resolve("files").resolve(file).toString())).contains(cause);
      assertThat(host.sh("find /var/lib/futago-import -name dump")).isEmpty();
    }
  }
}
