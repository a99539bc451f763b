package futago.operation.database;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.TestCli;
import futago.cli.context.ExitStatus;
import futago.cluster.sql.Sql;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// `futago login` on a real PostgreSQL, judged by what the logins can then do.
class LoginsTest extends NativeTest {
  /// Each of these succeeds for a role that has only the privileges of PUBLIC.
  private static final List<String> PUBLIC_WRITES =
      List.of(
          "INSERT INTO guests VALUES (1)",
          "UPDATE notes SET body = 'x'",
          "SELECT nextval('tickets')",
          "SELECT lo_from_bytea(0, 'x')",
          "SELECT add_order()",
          "CREATE TEMPORARY TABLE scratch ()",
          "CREATE TABLE commons.mine ()",
          "INSERT INTO later VALUES (1)");

  private static final List<String> ORDINARY_WRITES =
      List.of(
          "INSERT INTO orders DEFAULT VALUES",
          "UPDATE orders SET id = 5",
          "DELETE FROM orders",
          "TRUNCATE orders",
          "SELECT setval('orders_id_seq', 9)",
          "CREATE TABLE public.mine ()",
          "CREATE SCHEMA mine",
          "SELECT lo_create(0)",
          "SELECT lo_creat(-1)",
          "SELECT rolpassword FROM pg_authid");

  private void addReader(String login, String database) {
    cluster.succeeds("login add", login, "--database", database, "--read-only");
  }

  @Test
  void aReadOnlyLoginCannotWriteAndTheOthersLoseNothing() throws Exception {
    cluster.sql(
        "postgres", "CREATE ROLE clerk LOGIN PASSWORD " + Sql.literal(NativeCluster.PASSWORD));
    cluster.sql(
        "app",
        """
        SET ROLE app;
        CREATE TABLE orders (id serial PRIMARY KEY); INSERT INTO orders DEFAULT VALUES;
        CREATE TABLE guests (id int); GRANT ALL ON guests TO PUBLIC;
        CREATE TABLE notes (body text); GRANT UPDATE (body) ON notes TO PUBLIC;
        CREATE SEQUENCE tickets; GRANT ALL ON SEQUENCE tickets TO PUBLIC;
        CREATE SCHEMA commons; GRANT ALL ON SCHEMA commons TO PUBLIC;
        CREATE FUNCTION add_order() RETURNS void LANGUAGE sql SECURITY DEFINER AS 'INSERT INTO orders DEFAULT VALUES';
        ALTER DEFAULT PRIVILEGES GRANT INSERT ON TABLES TO PUBLIC;
        """);

    addReader("excel", "app");
    cluster.as("app", "app", "CREATE TABLE later (id int)");

    assertThat(cluster.as("excel", "app", "SELECT count(*) FROM orders")).isEqualTo("1");
    for (String write : Stream.concat(PUBLIC_WRITES.stream(), ORDINARY_WRITES.stream()).toList()) {
      assertThat(cluster.as("excel", "app", "SET default_transaction_read_only = off; " + write))
          .as(write)
          .contains("permission denied");
    }
    for (String write : PUBLIC_WRITES) {
      assertThat(cluster.as("clerk", "app", write)).as(write).doesNotContain("ERROR", "FATAL");
    }
    assertThat(cluster.succeeds("login list"))
        .containsPattern("excel +Enabled +app \\(read only\\)\n")
        .containsPattern("clerk +Enabled +app \\(read and write\\), postgres \\(no tables\\)");
  }

  @Test
  void loginsCoverLaterTablesAndSchemasOfOnlyTheirDatabase() throws Exception {
    cluster.succeeds("database add", ODD);
    addReader(ODD + " 2", ODD);
    cluster.succeeds("login add", "Writer", "--database", ODD);

    cluster.as(ODD, ODD, "CREATE SCHEMA \"売上\"; CREATE TABLE \"売上\".\"A b\" (id serial)");
    cluster.sql(ODD, "CREATE TABLE by_hand AS SELECT 7 AS id");

    assertThat(
            cluster.as(
                "Writer",
                ODD,
                "INSERT INTO \"売上\".\"A b\" DEFAULT VALUES; SELECT lo_unlink(lo_create(0))"))
        .isEqualTo("1");
    assertThat(cluster.as("Writer", ODD, "CREATE TABLE mine ()")).contains("permission denied");
    assertThat(cluster.as(ODD + " 2", ODD, "TABLE \"売上\".\"A b\"; TABLE by_hand"))
        .isEqualTo("1\n7");
    for (String login : List.of(ODD, ODD + " 2", "Writer")) {
      for (String other : List.of("app", "postgres", "template1")) {
        assertThat(cluster.as(login, other, "SELECT 1")).contains("permission denied for database");
      }
    }
    assertThat(cluster.as("app", ODD, "SELECT 1")).contains("permission denied for database");
    assertThat(cluster.as("app", "app", "CREATE TEMPORARY TABLE t (); SELECT 1")).isEqualTo("1");
  }

  @Test
  void anExistingLoginGetsASecondDatabaseOnlyWithConsent() throws Exception {
    cluster.succeeds("database add", "shop");
    addReader("excel", "shop");

    cluster.fails(ExitStatus.REFUSED, "login add", "excel", "--database", "app", "--read-only");
    cluster.succeeds("login add", "excel", "--database", "app", "--read-only", "--yes");

    assertThat(cluster.succeeds("login list")).contains("app (read only), shop (read only)");
    assertThat(
            cluster.fails(ExitStatus.REFUSED, "login add", "excel", "--database", "app", "--yes"))
        .contains("already has other access");
  }

  @Test
  void aDatabaseThatWasMadeByHandLaterIsClosedToReadOnlyLogins() throws Exception {
    addReader("excel", "app");
    cluster.sql("postgres", "CREATE DATABASE later; CREATE ROLE writer LOGIN PASSWORD 'x'");
    cluster.sql("app", "CREATE TABLE t (); GRANT ALL ON t TO writer");
    assertThat(cluster.succeeds("database list")).containsPattern("later .* Open to all logins");

    cluster.succeeds("login add", "excel", "--database", "app", "--read-only", "--yes");

    assertThat(cluster.as("excel", "later", "SELECT 1")).contains("permission denied");
    assertThat(cluster.as("app", "later", "SELECT 1")).isEqualTo("1");
    assertThat(
            cluster.fails(
                ExitStatus.REFUSED,
                "login add",
                "writer",
                "--database",
                "app",
                "--read-only",
                "--yes"))
        .contains("read and write");
  }

  @Test
  void aNewPasswordWorksAndIsRecordedNowhere() throws Exception {
    addReader(ODD, "app");
    cluster.cli().environment.put("FUTAGO_LOGIN_PASSWORD", "second canary");

    TestCli.Result result = cluster.futago("login password", ODD, "--yes", "--debug");

    assertThat(result.out()).contains("Changed the password");
    assertThat(cluster.as(ODD, "app", "SELECT 1")).contains("password authentication failed");
    cluster.cli().environment.put("FUTAGO_LOGIN_PASSWORD", NativeCluster.PASSWORD);
    cluster.succeeds("login password", ODD, "--yes");
    assertThat(cluster.as(ODD, "app", "SELECT 1")).isEqualTo("1");
    var records = new StringBuilder(result.out() + result.err());
    records.append(cluster.node().asOwner("cat /run/postgresql/log"));
    records.append(
        cluster.sql(
            "postgres",
            "CREATE EXTENSION pg_stat_statements; SELECT query FROM pg_stat_statements"));
    try (Stream<Path> files = Files.walk(home.resolve("state"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        records.append(Files.readString(file));
      }
    }
    assertThat(records)
        .contains("CREATE ROLE", "database.password")
        .doesNotContain("canary", "SCRAM-SHA-256$");
  }

  @Test
  void aDisabledLoginLosesItsSessionsAndComesBack() throws Exception {
    addReader(ODD, "app");
    Process session = cluster.open(ODD, "app", "SELECT pg_sleep(300)");
    cluster.awaitSession("wait_event = 'PgSleep'");
    assertThat(cluster.fails(ExitStatus.REFUSED, "login drop", ODD, "--confirm", ODD))
        .contains("in use");

    cluster.succeeds("login disable", ODD, "--yes");

    assertThat(session.waitFor(30, TimeUnit.SECONDS)).isTrue();
    assertThat(cluster.as(ODD, "app", "SELECT 1")).contains("not permitted to log in");
    assertThat(cluster.succeeds("login list")).contains("Disabled");
    cluster.succeeds("login enable", ODD);
    assertThat(cluster.as(ODD, "app", "SELECT 1")).isEqualTo("1");
    cluster.sql("app", "CREATE EXTENSION pg_stat_statements");
    cluster.succeeds("login drop", ODD, "--confirm", ODD);
    assertThat(
            cluster.sql(
                "app",
                "SELECT grantee FROM pg_init_privs, aclexplode(initprivs) WHERE grantee >= 16384"))
        .isEmpty();
    assertThat(cluster.succeeds("login list")).doesNotContain("経理");
  }

  @Test
  void futagosRolesAndOwnersStay() throws Exception {
    cluster.sql("postgres", "CREATE ROLE futago_monitor LOGIN");

    for (String role : List.of("futago_monitor", "postgres")) {
      assertThat(cluster.fails(ExitStatus.REFUSED, "login drop", role, "--confirm", role))
          .contains("Futago needs it");
      assertThat(cluster.fails(ExitStatus.REFUSED, "login disable", role, "--yes"))
          .contains("Futago needs it");
    }
    cluster.fails(ExitStatus.REFUSED, "login password", "futago_monitor", "--yes");
    assertThat(cluster.fails(ExitStatus.REFUSED, "login drop", "app", "--confirm", "app"))
        .contains("owns");
    assertThat(
            cluster.fails(ExitStatus.BAD_INPUT, "login add", "futago_probe", "--database", "app"))
        .contains("reserved");
    addReader("excel", "app");
    assertThat(
            cluster.sql(
                "postgres",
                "SELECT has_database_privilege('futago_monitor', 'postgres', 'CONNECT')"))
        .isEqualTo("t");
    assertThat(cluster.succeeds("login list")).doesNotContain("futago_");
  }

  @Test
  void aDryRunShowsTheSqlAndChangesNothing() throws Exception {
    cluster.cli().environment.remove("FUTAGO_LOGIN_PASSWORD");

    assertThat(cluster.succeeds("login add", "excel", "--database", "app", "--dry-run"))
        .contains(
            "CREATE ROLE \"excel\";",
            "REVOKE CONNECT ON DATABASE \"app\" FROM PUBLIC;",
            "PASSWORD '********'");
    assertThat(cluster.fails(ExitStatus.BAD_INPUT, "login add", "excel", "--database", "app"))
        .contains("FUTAGO_LOGIN_PASSWORD");

    assertThat(
            cluster.sql(
                "postgres",
                "SELECT to_regrole('excel'), datacl FROM pg_database WHERE datname = 'app'"))
        .isEqualTo("|");
  }
}
