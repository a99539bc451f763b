package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Content;
import futago.command.Run;
import futago.operation.upgrade.UpgradeProgram;
import futago.platform.Platforms;
import futago.platform.ResourceAgent;
import futago.platform.program.NodeResult;
import futago.spec.ClusterSpec;
import futago.spec.ExampleSpec;
import futago.spec.PlatformName;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The node's part of `futago upgrade`, from PostgreSQL 15 to 18, with a real Pacemaker. Its
/// configuration names 15 throughout.
@Tag("failover")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
class MajorUpgradeTest {
  private static final String DATA = "/mnt/pgsql-data/data";
  private static final String HASH = "SELECT md5(string_agg(name, ',' ORDER BY id)) FROM person";

  private static TwoHosts hosts;
  private static Futago futago;
  private static UpgradeProgram program;
  private static String hash;

  @BeforeAll
  static void buildCluster() throws Exception {
    ClusterSpec spec = ExampleSpec.template(PlatformName.DEBIAN_COROSYNC);
    hosts = new TwoHosts();
    futago = new Futago(hosts, spec);
    program = new UpgradeProgram(spec, Platforms.planned(PlatformName.DEBIAN_COROSYNC, spec));
    futago.build();
    for (String host : hosts.on()) {
      hosts.host(host).sh(TwoHosts.script("second-version.sh"));
      hosts.host(host).sh("set -- 18\n" + TwoHosts.script("pause-upgrade.sh"));
    }
    futago.awaitHealthy();
    futago.sql("CREATE ROLE app LOGIN PASSWORD 'app'");
    futago.sql(
        "CREATE DATABASE app OWNER app TEMPLATE template0 LOCALE_PROVIDER icu ICU_LOCALE 'de'");
    futago.sql("ALTER SYSTEM SET work_mem = '5MB'");
    asClient(
        """
        CREATE EXTENSION pg_trgm;
        CREATE TABLE person (id serial PRIMARY KEY, name text UNIQUE, code text COLLATE "C" UNIQUE);
        INSERT INTO person (name) SELECT md5(n::text) FROM generate_series(1, 1000) n;
        CREATE UNLOGGED TABLE cache AS SELECT 1 AS id;
        CREATE MATERIALIZED VIEW people AS SELECT count(*) FROM person;
        CREATE FUNCTION shout(text) RETURNS text IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN upper($1); END';
        CREATE INDEX ON person (shout(name));
        CREATE TABLE harmless (relation regclass);
        SELECT lo_from_bytea(0, 'large');
        """);
    activeHost()
        .sh(
            "cd %s && install -d -o postgres conf.d && echo \"application_name = 'kept'\" >conf.d/own.conf && echo \"include_dir 'conf.d'\" >>postgresql.conf"
                .formatted(DATA));
    asClient(
        """
        CREATE TABLE notes AS SELECT U&'\\00D6sterreich' AS word;
        CREATE INDEX ON notes USING gin (to_tsvector('simple', word));
        CREATE TABLE events (n int) PARTITION BY LIST (n); CREATE TABLE first_events PARTITION OF events FOR VALUES IN (1);
        INSERT INTO events VALUES (1);
        CREATE TABLE unused (name text); CREATE INDEX untried ON unused (shout(name));
        """);
    futago.sql("CREATE ROLE manager CREATEROLE");
    hash = asClient(HASH);
  }

  @AfterAll
  static void stopHosts() throws Exception {
    hosts.close();
  }

  @BeforeEach
  void clusterIsHealthy() throws Exception {
    futago.awaitHealthy();
    activeHost().sh("crm_resource --wait --timeout=60s");
  }

  @Test
  @Order(1)
  void allObstaclesAreListedAtOnce() throws Exception {
    futago.sql("CREATE DATABASE closed ALLOW_CONNECTIONS false");
    futago.sql("ALTER ROLE app SET force_parallel_mode = off");
    asClient(
        """
        CREATE TABLE hooks (handlers regproc[]);
        CREATE UNIQUE INDEX one_hook ON hooks (cardinality(handlers));
        CREATE FUNCTION loud(text) RETURNS text IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN shout($1); END';
        CREATE INDEX ON person (loud(name));
        """);

    asSuperuser(
        "app", "UPDATE pg_index SET indisvalid = false WHERE indexrelid = 'one_hook'::regclass");
    assertThat(obstacles())
        .map(line -> line.split("\t", -1)[1])
        .containsExactlyInAnyOrder("closed", "setting", "column", "search-path", "invalid-index");

    futago.sql("DROP DATABASE closed");
    futago.sql("ALTER ROLE app RESET ALL");
    asClient("DROP TABLE hooks; ALTER FUNCTION loud SET search_path = public");
    assertThat(obstacles()).isEmpty();
  }

  @Test
  @Order(2)
  void aRehearsalFindsABrokenViewAndMisplacedRows() throws Exception {
    String server = futago.server();
    asClient(
        """
        CREATE FUNCTION total() RETURNS bigint LANGUAGE plpgsql AS 'BEGIN RETURN count(*) FROM person; END';
        CREATE MATERIALIZED VIEW totals AS SELECT total();
        """);

    assertThat(job("rehearse", "18").output()).contains("failed\tsearch-path", "app.public.totals");

    asClient("ALTER FUNCTION total SET search_path = public");
    asClient(
        """
        CREATE COLLATION any_case (provider = icu, locale = 'und-u-ks-level2', deterministic = false);
        CREATE TABLE logins (name text COLLATE any_case) PARTITION BY HASH (name);
        CREATE TABLE logins_0 PARTITION OF logins FOR VALUES WITH (MODULUS 2, REMAINDER 0);
        CREATE TABLE logins_1 PARTITION OF logins FOR VALUES WITH (MODULUS 2, REMAINDER 1);
        INSERT INTO logins SELECT 'user' || n FROM generate_series(1, 100) n;
        """);
    assertThat(job("rehearse", "18").output()).contains("failed\tpartitions", "logins_0");

    asClient("DROP TABLE logins");
    assertThat(succeeds("rehearse", "18"))
        .contains(
            "rows-equal",
            "rehearsed",
            "role-creators\tmanager",
            "empty-tables\tapp\tpublic.untried");
    assertThat(futago.server()).isEqualTo(server);
    assertThat(activeHost().sh("ls -A /mnt/pgsql-data/futago-upgrade/work")).isBlank();
  }

  @Test
  @Order(3)
  void theOldVersionServesAgainIfTheJobIsKilled() throws Exception {
    String active = futago.active();
    pauseUpgradeAt("pg_upgrade");

    activeHost().sh("kill -KILL $(cat /run/futago-pgsql/hold)");

    assertServes("15");
    assertThat(futago.active()).isEqualTo(active);
    assertThat(activeHost().run(Run.asRoot("pgrep", "pg_upgrade")).status()).isOne();
    activeHost().sh("rm /run/pause-* /tmp/paused");
    assertThat(activeHost().sh("crm_mon -1 -f")).doesNotContain("fail-count");
  }

  @ParameterizedTest
  @ValueSource(strings = {"pg_upgrade", "mv"})
  @Order(4)
  void theOldVersionServesOnThePeerAfterAPowerCut(String moment) throws Exception {
    String active = futago.active();
    pauseUpgradeAt(moment);
    // Without this, the power cut would also undo the first rename.
    activeHost().sh("rm /tmp/paused; sync -f /mnt/pgsql-data");

    hosts.powerOff(active);

    assertServes("15");
    hosts.powerOn(active);
    hosts.host(active).sh("rm -f /run/pause-* /tmp/paused");
    futago.boot(active);
  }

  /// The private server of the upgrade does not listen, so only the real start fails.
  @Test
  @Order(5)
  void theOldVersionReturnsIfTheNewOneDoesNotStart() throws Exception {
    pauseUpgradeAt("mv");
    activeHost()
        .sh(
            "echo \"listen_addresses = '192.0.2.1'\""
                + " >>/mnt/pgsql-data/futago-upgrade/next/postgresql.auto.conf; rm /run/pause-*"
                + " /tmp/paused");

    assertThat(outcome().output()).contains("failed\tundone");
    assertServes("15");
  }

  @Test
  @Order(6)
  void anUpgradeKeepsDataAndSettingsOnBothNodes() throws Exception {
    asClient("TRUNCATE cache; INSERT INTO cache VALUES (1)");

    futago.sql("CREATE DATABASE maps");
    asSuperuser("maps", Files.readString(LabMachines.RESOURCES.resolve("maps-and-vectors.sql")));
    succeeds("rehearse", "18");
    String output = succeeds("upgrade", "18");

    assertThat(output).contains("equal", "resumed\t18", "reindexed\tapp\t");
    assertServes("18");
    assertThat(activeHost().sh("crm_mon -1 -f")).doesNotContain("fail-count");
    assertThat(activeHost().run(UpgradeProgram.callAsPostgres("analyze")).status()).isZero();
    futago.switchOver();
    assertServes("18");
    assertThat(asClient("SELECT current_setting('work_mem'), count(*) FROM cache"))
        .isEqualTo("5MB|1");
    assertThat(futago.sql("SELECT setting FROM pg_file_settings WHERE name = 'application_name'"))
        .isEqualTo("kept");
    assertThat(asSuperuser("maps", "TABLE answers")).isEqualTo("4|7");
    assertThat(output).contains("search-reindexed\tapp\t1");
    assertThat(
            asClient(
                "SET enable_seqscan = off; SELECT count(*) FROM notes WHERE to_tsvector('simple',"
                    + " word) @@ to_tsquery('simple', U&'\\00D6sterreich')"))
        .isEqualTo("1");
    assertThat(asClient("SELECT count(*) FROM pg_stats WHERE tablename = 'events'")).isEqualTo("1");
  }

  @Test
  @Order(7)
  void theWorkingVersionStaysIfTheOldOneDoesNotStart() throws Exception {
    String settings = "/mnt/pgsql-data/futago-upgrade/previous/postgresql.auto.conf";
    String server = futago.server();
    String since = keptSince();

    activeHost().sh("echo 'shared_preload_libraries = gone' >>" + settings);
    assertThat(job("rollback", "15").output()).contains("failed\tstart", "gone");
    assertThat(futago.server()).isEqualTo(server);

    // Only the real start uses this setting.
    activeHost().sh("sed -i \"\\$c listen_addresses = '192.0.2.1'\" " + settings);
    assertThat(job("rollback", "15").output()).contains("failed\tundone");
    assertServes("18");

    activeHost().sh("sed -i '$d' " + settings);
    assertThat(keptSince()).isEqualTo(since);
  }

  private static String keptSince() throws Exception {
    activeHost().run(program.install());
    return NodeResult.parse(activeHost().run(UpgradeProgram.call("state")).answer()).stream()
        .filter(result -> result.code().equals("previous"))
        .findFirst()
        .orElseThrow()
        .value(2);
  }

  @Test
  @Order(8)
  void aRollbackDiscardsLaterChangesEvenOnANearlyFullDisk() throws Exception {
    asClient("UPDATE person SET name = name || '!'");
    futago.awaitCondition(
        "the statistics have the change",
        () -> activeHost().run(program.inspect("changes")).output().contains("changed\tapp\t100"));

    activeHost()
        .sh("cd /mnt/pgsql-data; fallocate -l $(($(stat -f -c '%a * %S' .) - 60000000)) ballast");
    succeeds("rollback", "15");
    activeHost().sh("rm /mnt/pgsql-data/ballast");

    assertServes("15");
    assertThat(activeHost().run(UpgradeProgram.call("delete_kept")).status()).isZero();
    assertThat(activeHost().sh("ls /mnt/pgsql-data")).doesNotContain("futago-upgrade");
  }

  /// The record stands in for a node with other libraries.
  @Test
  @Order(9)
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
    assertThat(activeHost().run(program.install()).status()).isZero();
    assertThat(activeHost().run(UpgradeProgram.callAsPostgres("watch_collations")).status())
        .isZero();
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
        .doesNotContainPattern("icu 1\\b");
  }

  @Test
  @Order(10)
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

  private static List<String> obstacles() throws Exception {
    KernelNode.Result result = activeHost().run(program.inspect("obstacles", "18"));
    assertThat(result.answer().strip()).as(result.output()).endsWith("end");
    return result.answer().lines().filter(line -> line.startsWith("result: obstacle")).toList();
  }

  private static void start(String mode, String version) throws Exception {
    for (Run run : List.of(program.install(), UpgradeProgram.call("start", mode, version))) {
      KernelNode.Result result = activeHost().run(run);
      assertThat(result.status()).as(result.output()).isZero();
    }
  }

  private static KernelNode.Result job(String mode, String version) throws Exception {
    start(mode, version);
    return outcome();
  }

  private static KernelNode.Result outcome() throws Exception {
    futago.awaitCondition(
        "the job has ended", () -> activeHost().run(UpgradeProgram.call("poll")).status() == 0);
    return activeHost().run(UpgradeProgram.call("outcome"));
  }

  private static String succeeds(String mode, String version) throws Exception {
    KernelNode.Result result = job(mode, version);
    LabCluster.log(result.output());
    assertThat(result.status()).as(result.output()).isZero();
    return result.output();
  }

  private static void pauseUpgradeAt(String command) throws Exception {
    activeHost().sh("touch /run/pause-" + command);
    start("upgrade", "18");
    futago.awaitCondition(
        "the job has reached " + command,
        () -> activeHost().run(Run.script("[ -e /tmp/paused ]")).status() == 0);
    assertThat(tryAsClient("SELECT 1").status()).isNotZero();
  }

  private static void assertServes(String version) throws Exception {
    futago.awaitCondition("a client gets an answer", () -> tryAsClient("SELECT 1").status() == 0);
    assertThat(asClient("SHOW server_version")).startsWith(version + ".");
    assertThat(asClient(HASH)).isEqualTo(hash);
  }

  private static KernelNode activeHost() throws Exception {
    return hosts.host(futago.active());
  }

  private static String asClient(String statement) throws Exception {
    KernelNode.Result result = tryAsClient(statement);
    assertThat(result.status()).as(result.output()).isZero();
    assertThat(result.error()).as("warnings, such as that of a collation mismatch").isEmpty();
    return result.answer().strip();
  }

  private static KernelNode.Result tryAsClient(String statement) throws Exception {
    String target =
        "host=%s user=app dbname=app password=app connect_timeout=5".formatted(futago.address());
    return hosts
        .network()
        .run(Run.asRoot("/usr/lib/postgresql/15/bin/psql", "-XAtq", target, "-c", statement));
  }

  private static String asSuperuser(String database, String statements) throws Exception {
    KernelNode.Result result =
        activeHost()
            .run(
                Run.as("postgres", "psql", "-XAtq", "-v", "ON_ERROR_STOP=1", database)
                    .withInput(new Content.Text(statements)));
    assertThat(result.status()).as(result.output()).isZero();
    return result.answer().strip();
  }
}
