package futago.endtoend;

import static futago.endtoend.ImportHost.URI;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Imports from real servers and files: what arrives, and what is reported beforehand.
@Tag("import")
class ImportTest {
  private static final String ODD_DATABASE = "販売 'a' \"b\" $(c) \\d";
  private static final String ODD_ROLE = "Taro O'Neil; --";
  private static final String SHOP =
      """
      CREATE ROLE clerk LOGIN PASSWORD 'canary-of-clerk';
      CREATE DATABASE shop OWNER clerk;
      \\connect shop
      CREATE TABLE orders AS SELECT generate_series(1, 100) AS n;
      """;

  @TempDir private Path home;
  private ImportHost host;

  @BeforeEach
  void startHost() throws IOException {
    host = new ImportHost(home);
  }

  @AfterEach
  void stopHost() throws IOException {
    host.close();
  }

  private static String manyObjects() throws IOException {
    return Files.readString(LabMachines.RESOURCES.resolve("many-objects.sql"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"9.5", "10", "11", "13", "15"})
  void aDatabaseWithManyKindsOfObjectsArrivesAndBehavesTheSame(String version) throws Exception {
    host.startSource(version, manyObjects());

    assertThat(host.imports(URI)).contains("large objects: 2").doesNotContain("canary");

    assertManyObjectsBehave();
  }

  private void assertManyObjectsBehave() throws Exception {
    String behavior =
        """
        SELECT day, parents, current_setting('work_mem'), current_setting('statement_timeout'),
          (SELECT count(*) FROM measures), pg_has_role('readers', 'MEMBER') FROM days;
        SELECT count(*) FROM pg_proc WHERE oid >= 16384 AND (prosecdef OR proconfig IS NOT NULL)
        """;
    assertThat(host.asClient(ODD_DATABASE, ODD_ROLE, "old", behavior).output())
        .isEqualTo("2026-04-01|2|9MB|7s|1|t\n0\n");
    assertThat(host.asClient(ODD_DATABASE, "app", "password of the build", "SELECT 1").error())
        .contains("permission denied");
  }

  @ParameterizedTest
  @ValueSource(strings = {"9.6", "14"})
  void soDoesItsDumpByTheOldServersOwnPrograms(String version) throws Exception {
    host.startSource(version, manyObjects());
    Path dump = home.resolve("all.sql");
    host.sh(
        "%s/pg_dumpall -h /srv/old -U postgres --clean -f %s"
            .formatted(OldPostgresql.programs(version), dump));

    host.imports(dump.toString());

    assertManyObjectsBehave();
  }

  @Test
  void aCheckListsEveryObstacleAndChangesNothing() throws Exception {
    host.startSource(
        "9.6",
        SHOP
            + "CREATE TABLE cards () WITH OIDS; CREATE TABLE visits (at abstime); CREATE DATABASE"
            + " app;");
    host.onCluster("app", "CREATE TABLE in_use ()");
    host.sh("fallocate -l 1900M /mnt/pgsql-data/ballast");
    host.sh("ip route replace local 192.168.137.50 dev lo src 10.9.9.9 table local");
    host.sh(
        "setsid psql -h 192.168.137.50 -U postgres shop -c 'SELECT pg_sleep(600)' >/dev/null 2>&1"
            + " &");
    LabCluster.await(
        "a client is connected",
        Duration.ofMinutes(1),
        () ->
            !host.onSource("shop", "SELECT 1 FROM pg_stat_activity WHERE client_addr = '10.9.9.9'")
                .isEmpty());

    String findings = host.refuses(URI, "--check");

    assertThat(findings)
        .contains(
            "public.cards",
            "TABLE visits",
            "database app, which is not empty",
            "The import needs",
            "lock them out: 10.9.9.9",
            "MD5 passwords: clerk");
    assertThat(host.sh("ls -A /var/lib/futago-import /run /mnt/pgsql-data"))
        .doesNotContain("\nfutago-import");
    JsonNode json = JsonMapper.shared().readTree(host.importFrom(URI, "--check", "--json").out());
    assertThat(
            json.path("findings")
                .valueStream()
                .filter(finding -> finding.path("severity").asString().equals("obstacle")))
        .hasSize(5);
  }

  @Test
  void aRehearsalLeavesBothSidesAsTheyWereWhileTheSourceIsInUse() throws Exception {
    host.startSource("13", SHOP + "CREATE SEQUENCE numbers;");
    host.startWriter("INSERT INTO orders VALUES (-nextval('numbers')) RETURNING n");
    String before = host.fingerprint();

    assertThat(host.imports(URI, "--rehearse")).contains("public.orders is equal", "of downtime");

    assertThat(host.fingerprint()).isEqualTo(before);
    assertThat(host.sh("cat /run/writer.errors")).isEmpty();
  }

  /// Neither a connection limit nor a read-only default would stop this writer.
  @Test
  void noRowOfASuperuserIsLostAndTheReportHasTheProof() throws Exception {
    host.startSource("13", SHOP + "CREATE SEQUENCE numbers;");
    host.startWriter(
        "BEGIN READ WRITE; INSERT INTO orders VALUES (-nextval('numbers')) RETURNING n; COMMIT");

    String output = host.imports(URI);

    assertThat(host.onCluster("shop", "TABLE orders").lines())
        .containsAll(host.acknowledged())
        .doesNotHaveDuplicates();
    assertThat(host.tryOnSource("shop", "postgres", "SELECT 1").error())
        .contains("not currently accepting connections");
    assertThat(host.imports(URI)).contains("already imported");
    Path report = home.resolve("report.md");
    host.futago("report", "--offline", "--markdown", report.toString());
    assertThat(Files.readString(report))
        .contains("Imported databases", output.replaceAll("(?s).*hash: (\\w+).*", "$1"));

    host.onSource("postgres", "ALTER DATABASE shop ALLOW_CONNECTIONS true");
    assertThat(host.refuses(URI)).contains("the source has been reopened");

    host.onSource("postgres", output.replaceAll("(?s).*run this there: ([^\n]*).*", "$1"));
    assertThat(host.onSource("shop", "SET ROLE clerk; CREATE TABLE way_back (); SELECT 'open'"))
        .isEqualTo("open");
  }

  @Test
  void noPasswordAppearsInACommandOrTheOutputOrTheJournal() throws Exception {
    host.startSource(
        "13",
        SHOP
            + "CREATE ROLE boss SUPERUSER LOGIN PASSWORD 'canary: \\of @boss '; CREATE ROLE trusted"
            + " LOGIN;");
    String hash =
        host.onSource("postgres", "SELECT rolpassword FROM pg_authid WHERE rolname = 'clerk'");
    var commands = new CopyOnWriteArrayList<String>();
    host.intercept(run -> commands.add(String.join(" ", run.argv()) + run.input().shown()));
    String uri = URI.replace("postgres@", "boss@");
    assertThat(host.refuses(uri)).contains("FUTAGO_SOURCE_PASSWORD");
    assertThat(host.refuses(uri.replace("@", ":wrong-canary@")))
        .contains("password authentication failed")
        .doesNotContain("canary");
    host.cli.typing("canary: \\of @boss ", "canary of trusted");

    String output = host.imports(uri, "--verbose");

    assertThat(host.asClient("shop", "trusted", "canary of trusted", "SELECT 1").output())
        .isEqualTo("1\n");
    assertThat(
            List.of(
                output,
                String.join("\n", commands),
                host.sh(
                    "cat %s/.local/state/futago/pgha/* /run/postgresql/log; grep -r . /run/futago-import /dev/shm/futago* 2>/dev/null; true"
                        .formatted(home))))
        .allSatisfy(text -> assertThat(text).doesNotContain("canary", hash));
  }

  @Test
  void theUsersChoicesAreFollowed() throws Exception {
    host.startSource(
        "11",
        """
        CREATE TABLE in_postgres AS SELECT 'a' AS name UNION SELECT 'B';
        CREATE TABLE cards (title text) WITH OIDS;
        CREATE UNLOGGED TABLE baskets ();
        DROP EXTENSION plpgsql;
        ALTER DATABASE postgres SET default_transaction_read_only = on;
        """);

    String output =
        host.imports(
            URI,
            "--as",
            "office",
            "--locale",
            "en_US.UTF-8",
            "--drop-oids",
            "--keep-unlogged",
            "--writable");

    assertThat(output)
        .contains("the source puts \"B\" before \"a\"", "\"locale\": [\"C\", \"en_US.UTF-8\"]");
    assertThat(
            host.onCluster(
                "office",
                "INSERT INTO cards VALUES ('written'); SELECT relpersistence FROM pg_class WHERE"
                    + " relname = 'baskets'"))
        .isEqualTo("u");
  }

  @Test
  void aFileCannotReachTheClusterOrTheNode() throws Exception {
    Path file =
        Files.writeString(
            home.resolve("by-hand.sql"),
            """
            CREATE TABLE seen (line text);
            COPY seen FROM PROGRAM 'ls /mnt/pgsql-data /run/postgresql 2>/dev/null; true';
            \\! touch /mnt/pgsql-data/data/intruder /run/postgresql/intruder 2>/dev/null
            """);

    assertThat(host.imports(file.toString())).contains("cannot tell whether it is complete");

    assertThat(
            host.asClient("app", "app", "password of the build", "SELECT count(*) FROM seen")
                .output())
        .isEqualTo("0\n");
    assertThat(host.sh("find /mnt /run -name intruder")).isEmpty();
  }
}
