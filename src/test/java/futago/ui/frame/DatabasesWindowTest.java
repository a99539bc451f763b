package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.client.ClientDriver;
import futago.engine.Plan;
import futago.operation.build.Plans;
import futago.operation.database.NativeCluster;
import futago.operation.database.NativeTest;
import futago.spec.PlatformName;
import futago.stage.TalkFixture;
import futago.ui.Picturing;
import futago.ui.ScriptedRuns;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The Databases page on a real PostgreSQL. `-Dfutago.pictures=PATTERN` saves screenshots.
class DatabasesWindowTest extends NativeTest {
  private TestWindow window;
  private DatabasesPage page;

  @BeforeEach
  void openWindow() throws Exception {
    window = TestWindow.open(home);
    Plan plan = Plans.installation(TalkFixture.input(cluster.spec(), PlatformName.DEBIAN_COROSYNC));
    window.begin(plan, cluster.nodes(), new ScriptedRuns(plan), Optional.empty());
    page = new DatabasesPage(window, Duration.ofSeconds(40), this::picture);
  }

  @AfterEach
  void closeWindow() {
    window.close();
  }

  private void picture(String name) {
    if (System.getProperty("futago.pictures") == null) {
      return;
    }
    try {
      for (int[] size : Picturing.SIZES) {
        Picturing.inAllLooks(
            "databases-" + name,
            size,
            (language, theme) -> {
              window.layOut(size[0], size[1]);
              window.speak(language);
              window.on(() -> window.frame().theme().set(theme));
              window.settle();
              return window.snapshot();
            });
      }
      window.speak(Locale.ENGLISH);
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void aSecondApplicationAndALoginForExcel() throws Exception {
    assertThat(page.addDatabase("経理 Shop", NativeCluster.PASSWORD)).contains("Added the database");
    cluster.as("経理 Shop", "経理 Shop", "CREATE TABLE sales AS SELECT 42 AS total");
    assertThat(page.addReadOnlyLogin("excel", "経理 Shop", "short")).contains("shorter than 8");
    assertThat(window.text("#form-name")).isEqualTo("excel");
    assertThat(page.addReadOnlyLogin("excel", "経理 Shop", "first password")).contains("has access");
    assertThat(window.has("#form")).isFalse();
    page.changePassword("excel", NativeCluster.PASSWORD);

    String libpq = page.connectionStrings("excel").get(ClientDriver.LIBPQ);

    assertThat(libpq).contains("verify-full", home.resolve("pgha.crt").toString());
    assertThat(
            cluster
                .drivers()
                .query(ClientDriver.LIBPQ, libpq, NativeCluster.PASSWORD, "TABLE sales"))
        .isEqualTo("42");
    page.open("logins", "経理 Shop (read only)");
    assertThat(page.operate("excel", "login-switch", "")).contains("is disabled");
    page.open("databases", "Open to excel");
    assertThat(page.operate("app", "database-dump", "")).contains("Saved " + home.resolve("app-"));
  }

  @Test
  void theBlockingSessionIsEndedFromThePage() throws Exception {
    cluster.as(
        "app",
        "app",
        "CREATE TABLE stock AS SELECT 1 AS n; SELECT pg_sleep(0.2), count(*) FROM stock");
    cluster.open("app", "app", "BEGIN; UPDATE stock SET n = 2");
    String holder = cluster.awaitSession("state = 'idle in transaction' AND query LIKE 'UPDATE%'");
    cluster.open("app", "app", "UPDATE stock SET n = n + 10");
    cluster.awaitSession("wait_event_type = 'Lock'");
    assertThat(page.open("activity", "in total")).contains("is holding them up");

    assertThat(page.operate(holder, "session-end", "")).contains("has ended");

    page.open("activity", "No statement is running");
    window.turnTo(ClusterPage.CLUSTER);
    assertThat(cluster.sql("app", "TABLE stock")).isEqualTo("11");
  }

  @Test
  void aTableRestoreIsFinishedFromThePage() throws Exception {
    cluster.as(
        "app",
        "app",
        """
        CREATE TABLE orders (id int PRIMARY KEY); CREATE TABLE orders_20261224_101500 AS SELECT generate_series(1, 5) AS id;
        COMMENT ON TABLE orders_20261224_101500 IS 'Rows that Futago restored from table orders'
        """);
    page.open("databases", "Restored tables");

    assertThat(page.operate("public.orders", "restored-compare", "")).contains("Missing now: 5.");
    assertThat(page.operate("public.orders", "restored-put-back", "")).contains("Missing now: 0.");
    assertThat(page.operate("public.orders", "restored-drop", "")).contains("Dropped");

    window.await(() -> !window.has("#restored-list"));
    assertThat(cluster.sql("app", "SELECT count(*) FROM orders")).isEqualTo("5");
  }
}
