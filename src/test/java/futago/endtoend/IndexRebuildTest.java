package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Run;
import futago.operation.upgrade.UpgradeProgram;
import futago.platform.ResourceAgent;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/// The resource agent checks and rebuilds indexes when it starts PostgreSQL with other collation
/// libraries.
@Tag("failover")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
class IndexRebuildTest extends UpgradeFixture {
  /// The record stands in for a node with other libraries.
  @Test
  @Order(1)
  void aStartRebuildsOnlyWhatAnotherLibraryHasSorted() throws Exception {
    futago.sql("ALTER SYSTEM SET max_prepared_transactions = 2");
    futago.sql("ALTER DATABASE app SET datestyle = 'ISO, DMY'");
    asClient(
        """
        CREATE TABLE broken AS SELECT 'a'::text AS name;
        CREATE FUNCTION fragile(text) RETURNS text IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN $1; END';
        CREATE INDEX fragile ON broken (fragile(name));
        CREATE OR REPLACE FUNCTION fragile(text) RETURNS text IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RAISE ''no''; END';
        CREATE TYPE words AS RANGE (subtype = text);
        CREATE FUNCTION day(text) RETURNS date IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN $1::date; END';
        CREATE TABLE odd AS SELECT 1 AS id, '03/04/2020'::text AS day, words('a', 'b') AS span, '{}'::jsonb[] AS list;
        CREATE INDEX by_day ON odd (day(day));
        CREATE INDEX by_span ON odd USING gist (span);
        CREATE INDEX by_list ON odd (list);
        CREATE INDEX by_row ON odd (id) WHERE (day, day) > ('a', 'b');
        CREATE INDEX by_number ON odd (id) WHERE id > 0;
        CREATE FUNCTION drift(text) RETURNS text IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN $1; END';
        CREATE INDEX drifted ON broken (drift(name));
        CREATE OR REPLACE FUNCTION drift(text) RETURNS text IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN upper($1); END';
        CREATE TABLE locked (name text PRIMARY KEY);
        """);
    String record = DATA + "/futago-collations";
    String ofTheBuild = activeHost().sh("cat %1$s && rm %1$s".formatted(record));
    assertThat(ofTheBuild).containsPattern("libc [0-9.]+\nicu [0-9]+");
    assertThat(activeHost().run(program.install()).status()).isZero();
    assertThat(activeHost().run(UpgradeProgram.callAsPostgres("watch_collations")).status())
        .isZero();
    assertThat(activeHost().sh("cat " + record)).isEqualTo(ofTheBuild);
    List<String> before = indexFiles();

    futago.switchOver();
    assertServes("15");
    assertThat(indexFiles()).as("with equal libraries").isEqualTo(before);

    asClient("BEGIN; INSERT INTO locked VALUES ('a'); PREPARE TRANSACTION 'pending'");
    activeHost().sh("sed -i 's/^icu .*/icu 1/' %s/futago-collations".formatted(DATA));
    futago.switchOver();
    assertServes("15");

    assertThat(indexFiles())
        .filteredOn(line -> !before.contains(line))
        .map(line -> line.split("\\|", -1)[0])
        .containsExactlyInAnyOrder("by_row", "by_span", "notes_to_tsvector_idx", "drifted");
    assertThat(asClient("SELECT indexrelid::regclass FROM pg_index WHERE NOT indisvalid"))
        .isEqualTo("fragile");
    assertThat(
            asClient("SET enable_seqscan = off; SELECT id FROM odd WHERE day(day) = '2020-04-03'"))
        .isEqualTo("1");
    assertThat(asClient("SELECT count(*) FROM pg_extension WHERE extname = 'amcheck'"))
        .isEqualTo("0");
    assertThat(activeHost().run(program.inspect("collations")).answer())
        .contains("index\tinvalid\tapp\tpublic.fragile");
    assertThat(activeHost().sh("cat %s/futago-collations".formatted(DATA)))
        .doesNotContainPattern("icu 1\\b")
        .isEqualToIgnoringWhitespace(
            asClient(
                "SELECT shobj_description(oid, 'pg_tablespace') FROM pg_tablespace"
                    + " WHERE spcname = 'pg_global'"));
  }

  @Test
  @Order(2)
  void afterTheTimeLimitASoundIndexStaysValidAndAnInvalidOneIsReported() throws Exception {
    for (String host : hosts.on()) {
      hosts
          .host(host)
          .sh(
              "sed -i 's/CHECK_SECONDS=2000 REINDEX_SECONDS=3000/CHECK_SECONDS=0 REINDEX_SECONDS=0/' %s/reindex.sh"
                  .formatted(ResourceAgent.PARTS_DIRECTORY));
    }
    activeHost().sh("sed -i 's/^icu .*/icu 1/' %s/futago-collations".formatted(DATA));
    futago.switchOver();
    assertServes("15");
    futago.startHealthService();

    assertThat(asClient("SELECT indexrelid::regclass FROM pg_index WHERE NOT indisvalid").lines())
        .containsExactlyInAnyOrder("fragile", "by_row", "by_span", "notes_to_tsvector_idx");
    futago.awaitCondition(
        "the health check warns",
        () ->
            activeHost()
                    .run(
                        Run.script(
                            "grep 'invalid-index.*app: public.by_'"
                                + " /run/futago-health/*.warnings"))
                    .status()
                == 0);
  }

  private static List<String> indexFiles() throws Exception {
    return asClient(
            "SELECT relname, relfilenode FROM pg_class WHERE relkind = 'i' AND relnamespace ="
                + " 'public'::regnamespace ORDER BY 1")
        .lines()
        .toList();
  }
}
