package futago.endtoend;

import static futago.endtoend.ImportHost.URI;
import static org.assertj.core.api.Assertions.assertThat;

import futago.spec.ContentSpec;
import futago.spec.SpecReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A real PostgreSQL with a sort language: how it treats text, and what imported databases get.
@Tag("import")
class SortLanguageImportTest {
  private static final String BEHAVIOR =
      """
      SELECT string_agg(name, ' ' ORDER BY name), upper('müller'), 'müller' ILIKE 'MÜLLER'
      FROM unnest('{Zoe,Ärger,adam}'::text[]) name
      """;
  private static final String GERMAN = "adam Ärger Zoe|MÜLLER|t";
  private static final String BYTES = "Zoe adam Ärger|MüLLER|f";
  private static final String LOCALES =
      """
      SELECT datname, datlocprovider, datctype, pg_encoding_to_char(encoding) FROM pg_database
      WHERE oid >= 16384 ORDER BY 1
      """;

  @TempDir private Path home;
  private ImportHost host;
  private ContentSpec content;

  @BeforeEach
  void startGermanCluster() throws Exception {
    host = new ImportHost(home);
    Path file = home.resolve("cluster.json");
    Files.writeString(
        file,
        Files.readString(file).replace("\"database\":", "\"sortLanguage\":\"de\",\"database\":"));
    content = SpecReader.read(file).postgresql().content();
    host.sh(
        """
        runuser -u postgres -- bash -e <<'END'
        export PATH=/usr/lib/postgresql/15/bin:$PATH PGDATA=/mnt/pgsql-data/data TZ=UTC
        pg_ctl stop -s && cp "$PGDATA"/*.conf /run/postgresql && find "$PGDATA" -mindepth 1 -delete
        initdb -N %s && mv /run/postgresql/*.conf "$PGDATA" && pg_ctl start -s -l /run/postgresql/log
        psql -Xc 'CREATE ROLE app'
        END
        """
            .formatted(content.initdbOptions()));
  }

  @AfterEach
  void stopHost() throws IOException {
    host.close();
  }

  @Test
  void newDatabasesSortConvertAndSearchNonAsciiText() throws Exception {
    host.onCluster(
        "postgres",
        "CREATE DATABASE own; CREATE DATABASE app" + content.createDatabaseOptions("15"));

    assertThat(host.onCluster("own", BEHAVIOR)).isEqualTo(GERMAN);
    assertThat(host.onCluster("app", BEHAVIOR)).isEqualTo(GERMAN);
    assertThat(
            host.onCluster(
                "app",
                """
                CREATE EXTENSION pg_trgm;
                SELECT to_tsvector('simple', 'MÜLLER') @@ 'müller', similarity('ÖL', 'öl'), similarity('東京', '東京')
                """))
        .isEqualTo("t|1|1");
  }

  @Test
  void importedDatabasesKeepTheirLocale() throws Exception {
    host.startSource(
        "15",
        """
        CREATE DATABASE bytes;
        CREATE DATABASE euc TEMPLATE template0 ENCODING 'EUC_JP';
        CREATE DATABASE japanese TEMPLATE template0 LOCALE 'ja_JP.UTF-8';
        CREATE DATABASE raw TEMPLATE template0 ENCODING 'SQL_ASCII';
        CREATE DATABASE swedish TEMPLATE template0 LOCALE_PROVIDER icu ICU_LOCALE 'sv';
        """);

    assertThat(host.imports(URI)).contains("\"locale\": [\"C.UTF-8\", \"ja_JP.UTF-8\"]");

    assertThat(host.onCluster("postgres", LOCALES)).isEqualTo(host.onSource("postgres", LOCALES));
    assertThat(host.onCluster("bytes", BEHAVIOR)).isEqualTo(BYTES);
    assertThat(host.onCluster("swedish", BEHAVIOR)).startsWith("adam Zoe Ärger");
  }

  @Test
  void aDumpGetsTheLanguageOnlyIfItNamesNoLocaleAndIsInUtf8() throws Exception {
    host.startSource(
        "15", "CREATE DATABASE named; CREATE DATABASE raw TEMPLATE template0 ENCODING 'SQL_ASCII'");

    host.imports(dump("named", "--create"));
    host.imports(dump("named", ""), "--database", "unnamed");
    host.imports(dump("raw", ""), "--database", "raw");

    assertThat(host.onCluster("postgres", LOCALES).lines())
        .containsExactly("named|c|C|UTF8", "raw|c|C|SQL_ASCII", "unnamed|i|C.UTF-8|UTF8");
    assertThat(host.onCluster("unnamed", BEHAVIOR)).isEqualTo(GERMAN);
  }

  private String dump(String database, String options) throws Exception {
    host.onSource(database, "CREATE TABLE IF NOT EXISTS names AS SELECT 'Müller' AS name");
    Path file = home.resolve(database + options + ".sql");
    host.sh(
        "%s/pg_dump -h /srv/old -U postgres %s -f %s %s"
            .formatted(OldPostgresql.programs("15"), options, file, database));
    return file.toString();
  }
}
