package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Run;
import futago.operation.upgrade.UpgradeProgram;
import futago.platform.program.NodeResult;
import java.nio.file.Files;
import java.util.List;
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
class MajorUpgradeTest extends UpgradeFixture {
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
        CREATE MATERIALIZED VIEW later AS SELECT total() WITH NO DATA;
        """);

    assertThat(job("rehearse", "18").output())
        .contains("failed\tsearch-path", "app.public.totals", "app.public.later");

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
}
