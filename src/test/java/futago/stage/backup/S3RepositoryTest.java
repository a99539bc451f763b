package futago.stage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import futago.stage.IsolatedHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests `futago-backup` with a real S3 server, on the oldest and the newest supported PostgreSQL.
@Tag("integrations")
class S3RepositoryTest {
  private static final String SECRET = "se/cret+canary";

  @TempDir private Path directory;
  private IsolatedHost host;

  @BeforeEach
  void startServer() throws Exception {
    host = IsolatedHost.debian13(directory);
    host.startServer("s3", SECRET);
  }

  @AfterEach
  void stopHost() throws Exception {
    host.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"13", "18"})
  void backupsPassTheDrillAndRestoreToAPointInTime(String version) throws Exception {
    LocalDatabase here = database(version);
    here.sql("postgres", "CREATE DATABASE shop");
    here.sql("shop", "CREATE TABLE orders (n serial PRIMARY KEY)");
    addOrders(here);
    assertThat(here.must("futago-backup make ''")).endsWith("F");
    addOrders(here);
    assertThat(here.must("futago-backup make ''")).endsWith("D");
    here.must("futago-backup drill $(futago-backup row)");
    assertThat(here.state().proven()).isPresent();
    assertThat(here.trial()).contains("db-version=" + version);

    // Only the archived WAL has these rows.
    addOrders(here);
    String before = here.moment();
    here.sql("shop", "DELETE FROM orders");

    here.restore(before, "tables _old shop orders");
    assertThat(here.sql("shop", "SELECT count(*) FROM orders_old")).isEqualTo("3000");
    here.restore(before, "database _old shop");
    assertThat(here.sql("shop_old", "SELECT count(*) FROM orders")).isEqualTo("3000");
    assertThat(here.sql("shop", "SELECT count(*) FROM orders")).isEqualTo("0");
    here.restoreEverything("last " + before);
    assertThat(here.sql("shop", "SELECT count(*) FROM orders")).isEqualTo("3000");
  }

  @Test
  void aWrongSecretIsReportedButNotShown() throws Exception {
    LocalDatabase here = database("18");
    here.must("sed -i s/canary/canary2/ secrets; futago-backup keep s3 <secrets");

    assertThat(here.trial()).contains("403 SignatureDoesNotMatch").doesNotContain("canary");
    assertThat(here.cause("list")).isEqualTo("login");
    assertThat(here.failure("list").details()).doesNotContain("canary");
  }

  private LocalDatabase database(String version) throws Exception {
    String programs = "/var/cache/futago/postgresql/%s/bin".formatted(version);
    var prefix = new ArrayList<>(host.commandPrefix());
    // conda-forge's programs locate their libraries through /proc, which the restore sandbox lacks.
    prefix.addAll(List.of("env", "LD_ORIGIN_PATH=" + programs));
    return new LocalDatabase(
        prefix,
        programs,
        Files.createDirectory(directory.resolve("node")),
        "700m",
        "s3://futago@servers.test:8333/backups/pgha",
        "echo %s >login".formatted(SECRET));
  }

  private static void addOrders(LocalDatabase here) throws Exception {
    here.sql("shop", "INSERT INTO orders SELECT FROM generate_series(1, 1000)");
  }
}
