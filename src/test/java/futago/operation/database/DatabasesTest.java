package futago.operation.database;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.context.ExitStatus;
import futago.endtoend.OldPostgresql;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// `futago database` on a real PostgreSQL.
class DatabasesTest extends NativeTest {
  @Test
  void theListHasDatabasesThatWereMadeByHand() throws Exception {
    cluster.sql(
        "postgres",
        "CREATE DATABASE \"line\nbreak\"; CREATE DATABASE sealed ALLOW_CONNECTIONS false");
    cluster.succeeds("database add", "　Shop ", "--owner", "app");

    assertThat(cluster.succeeds("database list"))
        .containsPattern("Shop +app +[\\d.]+ MiB +Open to app")
        .containsPattern("sealed +postgres .* Accepts no connections")
        .contains("linebreak")
        .doesNotContain("template");
    JsonNode json = JsonMapper.shared().readTree(cluster.succeeds("database list", "--json"));
    assertThat(json.at("/databases/0/name").asString()).isEqualTo("Shop");
    assertThat(cluster.as("app", "Shop", "CREATE TABLE t (); SELECT 1")).isEqualTo("1");
  }

  @Test
  void aLockedDatabaseIsNotCheckedAndHidesNoOther() throws Exception {
    cluster.succeeds("database add", "shop");
    cluster.sql("app", "BEGIN; LOCK pg_default_acl; PREPARE TRANSACTION 'held'");

    assertThat(cluster.succeeds("login list")).contains("app (not checked)", "shop (owner)");
  }

  @Test
  void allProblemsOfTheNamesAreReportedAtOnce() {
    assertThat(
            cluster.fails(ExitStatus.BAD_INPUT, "database add", "語".repeat(22), "--owner", "pg_me"))
        .contains("has 66 bytes", "is reserved");
    assertThat(cluster.fails(ExitStatus.REFUSED, "database add", "app")).contains("exists already");
    assertThat(cluster.fails(ExitStatus.BAD_INPUT, "database dump", "App"))
        .contains("The databases are: app, postgres");
  }

  @Test
  void theSameCommandFinishesAnInterruptedOne() throws Exception {
    cluster.sql(
        "postgres", "CREATE ROLE shop; CREATE DATABASE shop OWNER shop ALLOW_CONNECTIONS false");

    cluster.succeeds("database add", "shop");

    assertThat(cluster.as("shop", "shop", "SELECT 1")).isEqualTo("1");
    assertThat(cluster.as("app", "shop", "SELECT 1")).contains("permission denied");
  }

  @Test
  void aDropNeedsTheNameAndADumpThatRestores() throws Exception {
    cluster.succeeds("database add", ODD);
    cluster.as(
        ODD, ODD, "CREATE TABLE t AS SELECT '双子' || n AS word FROM generate_series(1, 50000) n");
    String dump = home.resolve("kept.dump").toString();

    assertThat(cluster.fails(ExitStatus.REFUSED, "database drop", ODD, "--confirm", ODD))
        .contains("no backups");
    cluster.fails(ExitStatus.REFUSED, "database drop", ODD, "--dump", dump, "--yes");
    cluster.fails(ExitStatus.REFUSED, "database drop", ODD, "--dump", dump, "--confirm", "pgha");
    cluster.fails(ExitStatus.REFUSED, "database drop", "app", "--dump", dump, "--confirm", "app");
    cluster.fails(
        ExitStatus.REFUSED, "database drop", "postgres", "--dump", dump, "--confirm", "postgres");
    cluster.succeeds("database drop", ODD, "--dump", dump, "--confirm", ODD);

    assertThat(cluster.succeeds("database list")).doesNotContainPattern("(?m)^経理");
    String programs = OldPostgresql.programs(cluster.spec().postgresql().version());
    Process restore = new ProcessBuilder(programs + "/pg_restore", "--file=-", dump).start();
    cluster.sql(
        "app",
        new String(restore.getInputStream().readAllBytes(), UTF_8)
            .replaceAll("(?m)^(\\\\(un)?restrict|SET transaction_timeout).*", ""));
    assertThat(cluster.sql("app", "SELECT count(*), max(word) FROM t")).isEqualTo("50000|双子9999");
  }

  @Test
  void aFailedDumpLeavesNoFileAndDropsNothing() throws Exception {
    cluster.succeeds("database add", "shop");
    cluster.sql(
        "shop",
        "CREATE TABLE a AS SELECT generate_series(1, 100000); CREATE TABLE b AS TABLE a;"
            + " CHECKPOINT");
    cluster.node().asOwner("rm " + cluster.sql("shop", "SELECT pg_relation_filepath('b')"));
    assertThat(cluster.node().restarts()).isTrue();
    Path usb = Files.createDirectory(home.resolve("usb"));

    assertThat(
            cluster.fails(
                ExitStatus.FAILED,
                "database drop",
                "shop",
                "--dump",
                usb + "/x",
                "--confirm",
                "shop"))
        .contains("could not open file");

    assertThat(usb).isEmptyDirectory();
    assertThat(cluster.succeeds("database list")).contains("shop");
  }

  @Test
  void aDumpOverwritesNothing() throws Exception {
    Path other = Files.writeString(home.resolve("other"), "mine");

    assertThat(cluster.fails(ExitStatus.BAD_INPUT, "database dump", "app", other.toString()))
        .contains("exists already");
    assertThat(cluster.succeeds("database dump", "app", home.toString()))
        .containsPattern("Saved .*/app-\\d{8}-\\d{6}.dump");

    assertThat(other).hasContent("mine");
  }

  @Test
  void aStoppedServerIsNamedAsTheCause() {
    cluster.node().asOwner("mv postmaster.pid away");

    assertThat(cluster.fails(ExitStatus.FAILED, "database list"))
        .contains("alice: PostgreSQL is not running", "bob: ");
  }
}
