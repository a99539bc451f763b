package futago.endtoend;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.client.ClientDriver;
import futago.ui.frame.DatabasesPage;
import futago.ui.frame.OfficeWindow;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// The daily jobs of an office, in the GUI and without a shell, on the recommended cluster.
@Tag("lifecycle")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
class DatabasesLabTest {
  @RegisterExtension private static final RecommendedCluster CLUSTER = new RecommendedCluster();

  private static final String SHOP = "経理 O'Neil \"Shop\"";
  private static final String PASSWORD = "it's a 秘密 canary";

  private static Path home;
  private static OfficeWindow window;
  private static DatabasesPage page;
  private static Map<ClientDriver, String> owner;
  private static Map<ClientDriver, String> reader;

  private final RealDrivers drivers = new RealDrivers(CLUSTER.lab()::insideCommand);

  @BeforeAll
  static void openTheWindow() throws Exception {
    home =
        Files.createDirectories(LabCluster.KEPT.resolve("databases-" + System.nanoTime()))
            .toAbsolutePath();
    window = new OfficeWindow(CLUSTER.lab(), home);
    window.open(Files.writeString(home.resolve("cluster.json"), CLUSTER.spec().toPrettyString()));
    page = window.databases();
  }

  @AfterAll
  static void closeTheWindow() {
    window.close();
  }

  private String asOwner(String script) throws Exception {
    return drivers.query(ClientDriver.LIBPQ, owner.get(ClientDriver.LIBPQ), PASSWORD, script);
  }

  private void assertEachDriverReads() throws Exception {
    for (ClientDriver driver : RealDrivers.ALL) {
      assertThat(drivers.query(driver, reader.get(driver), PASSWORD, "SELECT count(*) FROM sales"))
          .as(driver.title())
          .isEqualTo("1000");
    }
  }

  @Test
  @Order(1)
  void aSecondDatabaseAReadOnlyLoginAndANewPassword() throws Exception {
    assertThat(page.addDatabase(SHOP, PASSWORD)).contains("Added the database");
    assertThat(page.addReadOnlyLogin("Excel 1", SHOP, "first canary")).contains("has access");
    assertThat(page.changePassword("Excel 1", PASSWORD)).contains("Changed the password");
    owner = page.connectionStrings(SHOP);
    reader = page.connectionStrings("Excel 1");

    assertThat(
            asOwner(
                "CREATE TABLE sales (id serial PRIMARY KEY, n int); INSERT INTO sales (n) SELECT"
                    + " generate_series(1, 1000)"))
        .isEmpty();

    assertEachDriverReads();
    String libpq = reader.get(ClientDriver.LIBPQ);
    assertThat(
            drivers.query(
                ClientDriver.LIBPQ, libpq, PASSWORD, "BEGIN READ WRITE; DELETE FROM sales"))
        .contains("permission denied");
    assertThat(drivers.query(ClientDriver.LIBPQ, libpq + " dbname=app", PASSWORD, "SELECT 1"))
        .contains("permission denied");
    assertThat(CLUSTER.machines().run("alice", "journalctl -a; cat /var/log/*log"))
        .doesNotContain("canary", "SCRAM-SHA-256$");
    CLUSTER.application().assertHealthyAndComplete();
  }

  @Test
  @Order(2)
  void aDumpAndASlowApplication() throws Exception {
    page.open("databases", "owned by");
    assertThat(page.operate("app", "database-dump", "")).contains("Saved " + home);

    String libpq = owner.get(ClientDriver.LIBPQ);
    Process holder =
        drivers.start(
            ClientDriver.LIBPQ, libpq, PASSWORD, "BEGIN; LOCK sales; SELECT pg_backend_pid()");
    String pid = holder.inputReader(UTF_8).readLine();
    Process waiter =
        drivers.start(ClientDriver.LIBPQ, libpq, PASSWORD, "SELECT count(*) FROM sales");
    waiter.getOutputStream().close();
    page.open("activity", "is holding them up");
    assertThat(page.open("activity", "in total"))
        .contains("Session " + pid)
        .containsPattern("Data disk: \\d+ % busy");
    assertThat(page.operate(pid, "session-end", "")).contains("has ended");

    assertThat(waiter.inputReader(UTF_8).readLine()).isEqualTo("1000");
    holder.getOutputStream().close();
  }

  @Test
  @Order(3)
  void deletedRowsComeBack() throws Exception {
    String time = asOwner("SELECT date_trunc('second', now())");
    asOwner("DELETE FROM sales WHERE id > 400; UPDATE sales SET n = 0 WHERE id <= 3");
    window.awaitStatusFrom(OffsetDateTime.parse(time.replace(' ', 'T')).toInstant());
    window.showRestoreForm();
    window.type("#restore-moment", time);
    page.choose("#restore-database-choices", SHOP);
    page.choose("#restore-tables-choices", "public.sales");

    assertThat(window.operate("#restore-take", "backup"))
        .contains("Missing now: 600. Different now: 3.");
    assertThat(page.operate("public.sales", "restored-put-back", "")).contains("Missing now: 0.");

    assertEachDriverReads();
  }

  @Test
  @Order(4)
  void theSameStringsAndThePageWorkAfterAFailover() throws Exception {
    CLUSTER.application().awaitRedundancy();
    String active = CLUSTER.client().servingHost();

    CLUSTER.application().assertFailoverAfterPowerCut(active);

    assertEachDriverReads();
    window.awaitHeadline("took over");
    page.open("logins", "Excel 1");
    assertThat(page.operate("Excel 1", "login-switch", "")).contains("is disabled");
    CLUSTER.restorePower(active);
    CLUSTER.application().assertHealthyAndComplete();
    assertThat(CLUSTER.succeeds("probe", "--for", "5s")).contains("Lost: 0");
  }

  @Test
  @Order(5)
  void aDroppedDatabaseCanBeRestoredAtTheTimeThatIsShown() throws Exception {
    page.open("databases", "owned by");
    String said = page.operate(SHOP, "database-drop", SHOP);
    assertThat(said).contains("Dropped the database");
    assertThat(asOwner("SELECT 1")).contains("does not exist");

    String time = said.replaceAll("(?s).*restore it to (.*?) under.*", "$1");
    window.awaitStatusFrom(OffsetDateTime.parse(time.replace(' ', 'T')).toInstant());
    window.showRestoreForm();
    window.type("#restore-moment", time);
    window.type("#restore-database", SHOP);
    window.type("#restore-tables", "");
    window.operate("#restore-take", "backup");

    assertThat(asOwner("SELECT count(*) FROM sales")).isEqualTo("1000");
    assertThat(page.open("logins", "(read only)")).contains("Disabled");
  }

  @Test
  @Order(6)
  void anOffsiteCopy(@TempDir Path scratch) throws Exception {
    try (var bucket = new LabBucket(CLUSTER.lab(), scratch)) {
      bucket.trustOn(CLUSTER.machines(), "witness");

      window.addOffsiteCopy("192.168.137.1:8333", "futago", "backups/office", LabBucket.SECRET);

      assertThat(window.file()).content().contains(LabBucket.LOCATION);
      window.awaitAllIsWell();
    }
  }
}
