package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.platform.program.BackupProgram;
import futago.practice.lab.Lab;
import futago.ui.frame.OfficeWindow;
import java.nio.file.Files;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Accepts every default of the wizard on three fresh machines, and then operates that cluster from
/// the GUI.
@Tag("lifecycle")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
class WizardLabTest {
  @RegisterExtension private static final LabFixture LAB = new LabFixture(ClusterKind.BLANK);

  private static final List<String> NODES = List.of("alice", "bob");
  private static final String THIRD_MACHINE = "192.168.137.9";
  private static final String VIRTUAL_IP = "192.168.137.201";

  private static LabMachines machines;
  private static OfficeWindow window;

  private final ApplicationClient client =
      new ApplicationClient(LAB.lab()::insideCommand, VIRTUAL_IP);

  @BeforeAll
  static void openTheWindow() throws Exception {
    LAB.lab().addWitness();
    machines = new LabMachines(LAB.lab());
    machines.runScript("witness", "mail-server.sh");
    LAB.cluster().runOnBothOrFail("echo %s smtp.office.test >>/etc/hosts".formatted(THIRD_MACHINE));
    // A reused lab keeps its home directory.
    window =
        new OfficeWindow(
            LAB.lab(),
            LabCluster.KEPT.resolve("office-" + machines.bootId("witness").orElseThrow()));
  }

  @AfterAll
  static void closeTheWindow() throws Exception {
    window.close();
    machines.close();
  }

  private String mailbox() throws Exception {
    return machines.run("witness", "cat /var/mail/office");
  }

  @Test
  @Order(1)
  void sixValuesGiveAWitnessAVerifiedBackupAndAnAlert() throws Exception {
    window.startWizard();
    window.type("#field-nodes-0-address", "192.168.137.101");
    window.type("#field-nodes-1-address", "192.168.137.102");
    assertThat(window.next()).contains("alice", "bob", "Debian");
    window.next();
    window.type("#field-virtualIp-address", THIRD_MACHINE);
    assertThat(window.next()).contains("Another machine already uses " + THIRD_MACHINE);
    window.type("#field-virtualIp-address", VIRTUAL_IP);
    window.next();
    window.type("#field-witness-address", THIRD_MACHINE);
    window.next();
    window.type("#field-alerts-mail", "owner@office.test");
    assertThat(window.next()).contains("The test alert will be sent during the build");
    assertThat(window.next())
        .contains("alice: all of /dev/", "survives the loss of any one machine", "About 10 min");
    assertThat(machines.outputOf("witness", "id futago-backup")).contains("no such user");

    Instant start = Instant.now();
    LAB.cluster().runOnBothOrFail("systemd-run --unit lab-busy sh -c 'while :; do :; done'");
    String closingPage = window.build(LabCluster.PASSWORD);
    LAB.cluster().runOnBothOrFail("systemctl is-active lab-busy && systemctl stop lab-busy");
    LabCluster.log("built after " + LabCluster.since(start));

    assertThat(closingPage).contains("The cluster was built and verified");
    assertThat(window.typedValues()).isEqualTo(6);
    assertThat(mailbox()).contains("To: owner@office.test", "alice", "bob");
    assertThat(machines.run("alice", "corosync-quorumtool -s")).containsPattern("Total votes: +3");
    assertThat(machines.run("witness", "ls /srv/futago-backups/backup/pgha"))
        .containsPattern("\\d{8}-\\d{6}F");
    assertThat(machines.run("bob", BackupProgram.PATH + " state")).containsPattern("(?m)^proven ");
    window.awaitAllIsWell();
  }

  @Test
  @Order(2)
  void aPowerCutLosesNoRow() throws Exception {
    window.awaitAllIsWell();
    client.query("app", "CREATE TABLE invoices AS SELECT generate_series(1, 1000) AS id");
    String before = mailbox();

    LAB.lab().powerOff("alice");

    LabCluster.await(
        "the database answers", RunningApplication.RECOVERY_TIMEOUT, client::canConnect);
    client.query("app", "INSERT INTO invoices VALUES (1001)");
    assertThat(client.query("app", "SELECT count(*) FROM invoices")).isEqualTo("1001");
    window.awaitHeadline("bob took over");
    LabCluster.await(
        "an alert arrives", RunningApplication.RECOVERY_TIMEOUT, () -> !mailbox().equals(before));
    LAB.lab().powerOn("alice");
    window.awaitAllIsWell();
  }

  @Test
  @Order(3)
  void tableRestore() throws Exception {
    window.awaitAllIsWell();
    String time = client.query("app", "SELECT date_trunc('second', now())");
    client.query("app", "DELETE FROM invoices");
    window.awaitStatusFrom(OffsetDateTime.parse(time.replace(' ', 'T')).toInstant());

    window.openRow("backups", "#restore-take");
    window.type("#restore-moment", time);
    window.type("#restore-tables", "invoices");
    LabCluster.log(window.operate("#restore-take", "backup"));

    String restored =
        client.query(
            "app",
            "SELECT oid::regclass FROM pg_class WHERE relname LIKE 'invoices%' AND oid <>"
                + " 'invoices'::regclass");
    assertThat(client.query("app", "SELECT count(*) FROM " + restored)).isEqualTo("1001");
  }

  @Test
  @Order(4)
  void reinstalledThirdMachine() throws Exception {
    window.awaitAllIsWell();

    new ReinstalledWitness(LAB.lab(), machines, client, NODES)
        .run(fingerprint -> {
          machines.runScript("witness", "mail-server.sh");
          return window.applyAgain(fingerprint);
        });

    window.awaitAllIsWell();
  }

  @Test
  @Order(5)
  void importFromTheOldServer() throws Exception {
    String oldServer = LAB.lab().addOldServer();
    window.awaitAllIsWell();

    window.openRow("import", "#import-source");
    window.type("#import-source", oldServer);
    window.type("#import-password", Lab.OLD_SERVER_PASSWORD);
    LabCluster.log(window.operate("#import-move", "import"));

    assertThat(
            machines.run(
                "bob",
                "cd /; runuser -u postgres -- psql -XAt -d shop -c 'SELECT count(*) FROM orders'"))
        .isEqualTo("20000");
  }

  @Test
  @Order(6)
  void update() throws Exception {
    LabMachines.inParallel(
        NODES, node -> machines.runScript(node, "offer-updates.sh", "1", "true", "corosync"));
    window.awaitAllIsWell();

    window.openRow("updates", "#update-start");
    LabCluster.log(window.operate("#update-start", "update"));

    for (String node : NODES) {
      assertThat(machines.run(node, "dpkg-query -W corosync")).endsWith("+lab1");
    }
    assertThat(client.canConnect()).isTrue();
  }

  /// The cluster's own address and disks look like conflicts. With its key gone from the third
  /// machine, the repository looks as it does to new hosts after a disaster.
  @Test
  @Order(7)
  void theSamePagesAcceptTheRunningCluster() throws Exception {
    window.awaitAllIsWell();
    String spec = Files.readString(window.file());
    machines.run("witness", "cd ~futago-backup && mv .ssh .ssh-hidden");
    try {
      window.edit();
      for (int click = 0; click < 5; click++) {
        window.next();
      }
    } finally {
      machines.run("witness", "cd ~futago-backup && mv .ssh-hidden .ssh");
    }

    assertThat(window.screen())
        .contains("alice: nothing if", "already has backups", "Check that a message");
    assertThat(window.file()).hasContent(spec);
  }
}
