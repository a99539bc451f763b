package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static futago.endtoend.RunningApplication.RECOVERY_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import futago.practice.lab.Lab;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Imports in the lab: beside the old server on one of the nodes, and with Futago killed or the
/// active node powered off at different moments.
@Tag("import")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
class ImportLabTest {
  private static final String ON_ALICE = "postgresql://alice:5432";
  private static final String OLD_SERVER = "cd /; runuser -u postgres -- psql -XAtq -p 5432 ";

  @RegisterExtension static final LabFixture LAB = new LabFixture(ClusterKind.BLANK);

  private static LabCluster cluster;
  private static LabMachines machines;
  private static Path spec;

  /// How far the import has come when the fault happens.
  enum Moment {
    LOADING_ROWS,
    /// The source is closed, and the commit waits for a lock.
    BEFORE_THE_COMMIT,
    AFTER_THE_COMMIT
  }

  @BeforeAll
  static void startLab() throws Exception {
    cluster = LAB.cluster();
    cluster.lab().addServices();
    machines = new LabMachines(cluster.lab());
    var json =
        (ObjectNode)
            JsonMapper.shared().readTree(Files.readString(cluster.lab().files().servicesJson()));
    json.withObject("/postgresql")
        .put("port", 5433)
        .put("locale", "ja_JP.UTF-8")
        .putArray("extensions")
        .add("pg_trgm")
        .add("plpython3u");
    spec =
        Files.writeString(
            cluster.lab().files().directory().resolve("beside.json"), json.toPrettyString());
  }

  private static String succeeds(String command, String... options) throws Exception {
    var secrets = new HashMap<>(RecommendedCluster.SECRETS);
    secrets.put("FUTAGO_SOURCE_PASSWORD", Lab.OLD_SERVER_PASSWORD);
    LabCluster.Result result =
        cluster.futagoWith(secrets, LabCluster.words(command, spec, options));
    assertThat(result.status()).as(result.output()).isZero();
    return result.output();
  }

  /// Runs a query through the virtual IP.
  private static String asClient(String database, String role, String password, String query)
      throws Exception {
    String address = cluster.lab().settings().network().virtualIp();
    return cluster
        .inside(
            "env",
            "PGPASSWORD=" + password,
            "psql",
            "-XAtq",
            "-h",
            address,
            "-p",
            "5433",
            "-U",
            role,
            "-d",
            database,
            "-c",
            query)
        .output()
        .strip();
  }

  @Test
  @Order(1)
  void theOldServerCanBeOneOfTheNodes() throws Exception {
    machines.run(
        "alice",
        "apt-get -q update && DEBIAN_FRONTEND=noninteractive apt-get -q -y --no-install-recommends"
            + " install postgresql");
    machines.run(
        "alice",
        OLD_SERVER
            + "-c \"CREATE ROLE keeper LOGIN PASSWORD 'old'\" -c 'CREATE DATABASE ledger OWNER"
            + " keeper'");
    machines.run(
        "alice",
        OLD_SERVER
            + "ledger -c 'SET ROLE keeper' -c 'CREATE TABLE entries AS SELECT generate_series(1,"
            + " 1000)'");
    String started = machines.run("alice", OLD_SERVER + "-c 'SELECT pg_postmaster_start_time()'");
    assertThat(succeeds("import", "--from", ON_ALICE, "--check"))
        .contains("Database ledger", "The cluster is not running");
    assertThat(succeeds("import", "--from", cluster.lab().addOldServer(), "--check"))
        .contains("locale ja_JP.UTF-8", "public.baskets");

    succeeds("apply", "--yes");
    succeeds("import", "--from", ON_ALICE, "--confirm", "pgha");

    assertThat(asClient("ledger", "keeper", "old", "SELECT count(*) FROM entries"))
        .isEqualTo("1000");
    assertThat(succeeds("apply")).contains("Nothing to do");
    assertThat(machines.run("alice", OLD_SERVER + "-c 'SELECT pg_postmaster_start_time()'"))
        .isEqualTo(started);
    machines.run("alice", OLD_SERVER + "-c 'ALTER DATABASE ledger ALLOW_CONNECTIONS true'");
    assertThat(machines.run("alice", OLD_SERVER + "ledger -c 'SELECT count(*) FROM entries'"))
        .isEqualTo("1000");
  }

  @Test
  @Order(2)
  void theLabsOldServerMovesWithItsMd5Password() throws Exception {
    String uri = cluster.lab().addOldServer();
    assertThat(succeeds("import", "--from", uri, "--rehearse")).contains("of downtime");

    succeeds("import", "--from", uri, "--confirm", "pgha");

    assertThat(succeeds("apply")).contains("Nothing to do");
    assertThat(asClient("shop", "clerk", Lab.OLD_SERVER_PASSWORD, "SELECT min(placed) FROM orders"))
        .isEqualTo("2016-04-01 13:00:00+09");
  }

  @Test
  @Order(3)
  void aSourceThatOnlyThisComputerCanReachAndAFile() throws Exception {
    try (var source = new LabSourceServer(cluster)) {
      source.load(LabMachines.RESOURCES.resolve("without-pagila.sql"));
      Path dump = spec.resolveSibling("app.backup");
      cluster.inside("pg_dump", "-Fc", "-f", dump.toString(), source.uri() + "/app");

      assertThat(
              succeeds(
                  "import",
                  "--from",
                  "postgresql://localhost/app",
                  "--as",
                  "tunneled",
                  "--confirm",
                  "pgha"))
          .contains("only through this computer", "film_actor is equal. Rows: 5000");
      assertThat(
              succeeds(
                  "import", "--from", dump.toString(), "--as", "from_file", "--confirm", "pgha"))
          .contains("film_actor is equal. Rows: 5000");
    }
  }

  @ParameterizedTest
  @EnumSource
  @Order(4)
  void theSameCommandFinishesAfterFutagoWasKilled(Moment moment) throws Exception {
    interrupt(
        "killed",
        moment,
        (run, active, _) -> {
          assertThat(run.killAfter(Duration.ZERO)).isTrue();
          machines.run(active, "rm -f /run/gate /run/commit-gate");
        });
  }

  @ParameterizedTest
  @EnumSource
  @Order(5)
  void theSameCommandFinishesAfterAPowerLoss(Moment moment) throws Exception {
    interrupt(
        "power",
        moment,
        (run, active, source) -> {
          cluster.lab().powerOff(active);
          assertThat(run.end(RECOVERY_TIMEOUT)).as(run.output()).isOne();
          assertThat(source.client().canConnect())
              .as(run.output())
              .isEqualTo(moment != Moment.AFTER_THE_COMMIT);
          cluster.lab().powerOn(active);
        });
  }

  private interface Fault {
    void happen(FutagoRun run, String active, LabSourceServer source) throws Exception;
  }

  private static void interrupt(String kind, Moment moment, Fault fault) throws Exception {
    String name = kind + "_" + moment.name().toLowerCase(Locale.ROOT);
    String active = new LabInspector(cluster).active();
    try (var source = new LabSourceServer(cluster);
        ClientRun writer = source.startWriter()) {
      source.load(LabMachines.RESOURCES.resolve("gate.sql"));
      source.query(
          "app",
          "CREATE TABLE without_key AS SELECT generate_series(1, 50000); GRANT SELECT ON"
              + " without_key TO app");
      String[] options = {
        "--from", source.uri(), "--as", name, "--confirm", "pgha", "--wait", "5m"
      };
      machines.run(active, "touch /run/gate");
      FutagoRun run = cluster.launch().start(List.of(LabCluster.words("import", spec, options)));
      advanceTo(moment, run, active);

      fault.happen(run, active, source);

      succeeds("import", options);
      assertThat(asClient(name, "app", LabCluster.PASSWORD, "SELECT count(*) FROM without_key"))
          .isEqualTo("50000");
      assertThat(
              asClient(name, "app", LabCluster.PASSWORD, "SELECT n FROM client_rows")
                  .lines()
                  .map(Long::valueOf))
          .containsAll(writer.acknowledged());
      assertThat(source.client().canConnect()).isFalse();
    }
  }

  private static void advanceTo(Moment moment, FutagoRun run, String active) throws Exception {
    String psql = "cd /; runuser -u postgres -- psql -XAtq -p 5433 ";
    String sessions = psql + "-c 'SELECT wait_event FROM pg_stat_activity'";
    await(
        "the load waits at the gate",
        RECOVERY_TIMEOUT,
        () -> machines.run(active, sessions).contains("PgSleep"));
    if (moment == Moment.BEFORE_THE_COMMIT) {
      String holdLock =
          "-c BEGIN -c 'COMMENT ON DATABASE futago_import_1 IS NULL' -c '\\! rm"
              + " /run/postgresql/starting; while [ -e /run/commit-gate ]; do sleep 1; done'";
      machines.run(
          active,
          "touch /run/commit-gate /run/postgresql/starting; chown postgres /run/postgresql/starting; (%s%s) >/dev/null 2>&1 & while [ -e /run/postgresql/starting ]; do sleep 1; done; rm /run/gate"
              .formatted(psql, holdLock));
      await(
          "the commit waits",
          RECOVERY_TIMEOUT,
          () -> machines.run(active, sessions).contains("object"));
    } else if (moment == Moment.AFTER_THE_COMMIT) {
      machines.run(active, "rm /run/gate");
      assertThat(run.await(FutagoRun.hasReached("importing.login"))).as(run.output()).isTrue();
    }
  }
}
