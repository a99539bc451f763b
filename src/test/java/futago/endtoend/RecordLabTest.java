package futago.endtoend;

import static futago.endtoend.LabCluster.log;
import static futago.endtoend.LabCluster.since;
import static futago.endtoend.WitnessRecord.WITNESS;
import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Shell;
import futago.practice.lab.Lab;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The record on the witness lets the current copy serve, and no other. Each test starts and ends
/// with a healthy cluster, in which either node may be active.
@Tag("witness")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
class RecordLabTest {
  /// The 30 s that the manual promises, and the time that this test needs to notice.
  private static final Duration LONGEST_WAIT_FOR_LEAVE = Duration.ofSeconds(35);

  /// Longer than Pacemaker would need to stop the database after it has lost its quorum.
  private static final Duration WITHOUT_QUORUM = Duration.ofSeconds(15);

  private static final String NO_RESTART = "/run/systemd/system/pacemaker.service.d/zz-lab.conf";

  @RegisterExtension private static final RecommendedCluster CLUSTER = new RecommendedCluster();

  private final Lab lab = CLUSTER.lab();
  private final LabMachines machines = CLUSTER.machines();
  private final RunningApplication application = CLUSTER.application();
  private final ApplicationClient client = CLUSTER.client();
  private final WitnessRecord witnessRecord = new WitnessRecord(machines);
  private String active;
  private String standby;
  private Instant start;

  @BeforeEach
  void noteTheRoles(TestInfo test) throws Exception {
    start = Instant.now();
    active = client.servingHost();
    standby = CLUSTER.peerOf(active);
    log("=== %s, with %s active".formatted(test.getDisplayName(), active));
  }

  @AfterEach
  void logTheDuration(TestInfo test) {
    log("measured: %s took %s".formatted(test.getDisplayName(), since(start)));
  }

  @Test
  @Order(1)
  void postgresCannotChangeTheRecord() throws Exception {
    String login =
        "ssh -F /dev/null -o BatchMode=yes -o StrictHostKeyChecking=no -o"
            + " UserKnownHostsFile=/dev/null -i /etc/futago-backup/identity futago-record@"
            + lab.settings().network().witness()
            + " read";
    String rootOnly = "/etc/futago-record/identity /run/futago-record/ssh";
    String unwritable =
        "/run /run/futago-record /var/lib/futago-record /mnt/pgsql-data/futago-record-stamp";
    assertThat(machines.run(active, WitnessRecord.PROGRAM + " show")).contains("holders");
    machines.run(active, "ls " + rootOnly);

    assertThat(asPostgres(WitnessRecord.PROGRAM + " show || echo refused"))
        .endsWith("refused")
        .doesNotContain("holders");
    assertThat(asPostgres(pathsThat("-r", rootOnly))).isEmpty();
    assertThat(asPostgres(pathsThat("-w", rootOnly + " " + unwritable))).isEmpty();
    assertThat(asPostgres(pathsThat("-r", "/etc/futago-backup/identity"))).isNotEmpty();
    assertThat(asPostgres(login)).contains("Permission denied");
    String onWitness = "%1$s $(dirname %1$s)".formatted(WitnessRecord.FILE);
    assertThat(machines.run(WITNESS, "ls " + WitnessRecord.FILE)).isNotEmpty();
    assertThat(machines.run(WITNESS, as("futago-backup", pathsThat("-w", onWitness)))).isEmpty();
  }

  private String asPostgres(String command) throws Exception {
    return machines.outputOf(active, as("postgres", command));
  }

  private static String as(String user, String command) {
    return "cd /; runuser -u %s -- sh -c %s".formatted(user, Shell.quote(command));
  }

  /// Returns a command that prints the paths that pass this option of test(1).
  private static String pathsThat(String option, String paths) {
    return "for path in %s; do [ ! %s $path ] || echo $path; done".formatted(paths, option);
  }

  @Test
  @Order(2)
  void blackoutThatTheActiveNodeSurvives() throws Exception {
    new Blackout(CLUSTER, active).ofTheNodes();
  }

  @Test
  @Order(3)
  void blackoutOfAllMachinesThatTheStandbySurvives() throws Exception {
    new Blackout(CLUSTER, standby).ofAllMachines();
  }

  @Test
  @Order(4)
  void theActiveNodeOutlivesTheWitnessAndThenTheStandby() throws Exception {
    lab.powerOff(WITNESS);
    Instant witnessLost = Instant.now();
    witnessRecord.awaitLeave(active);
    Duration untilLeave = Duration.between(witnessLost, Instant.now());

    assertServesOnAfterTheLossOf(standby, active);

    assertThat(untilLeave).as("the wait for leave").isLessThan(LONGEST_WAIT_FOR_LEAVE);
  }

  /// The standby's own service is stopped too, so it learns nothing before it asks to take over.
  @Test
  @Order(5)
  void aStalledStandbyDoesNotTakeOver() throws Exception {
    machines.run(
        standby,
        """
        printf '[Service]\\nRestart=no\\n' | install -D -m 644 /dev/stdin %s &&
        systemctl daemon-reload && systemctl stop futago-record && systemctl kill -s KILL pacemaker
        """
            .formatted(NO_RESTART));
    machines.run(
        standby,
        PacketDrops.begin(
            "ip_proto udp dst_port 7788",
            "ip_proto tcp dst_port 7788",
            "ip_proto tcp src_port 7788"));
    witnessRecord.awaitSoleHolder(active);
    application.awaitWrites();

    lab.powerOff(active);
    machines.awaitOn(standby, "has lost its peer", "corosync-quorumtool -s | grep 'Nodes: *1$'");
    Instant peerLost = Instant.now();
    machines.run(
        standby,
        "rm %s && systemctl daemon-reload && systemctl start pacemaker".formatted(NO_RESTART));

    new StaleCopy(CLUSTER, standby).assertRefuses(peerLost);
    machines.run(standby, PacketDrops.END + "; systemctl start futago-record");
    lab.powerOn(active);
    application.assertRedundantAndComplete();
  }

  @Test
  @Order(6)
  void aChosenStaleCopyReplaysTheArchiveAndTheOtherNeverServes() throws Exception {
    var backups = new WitnessBackups(machines);
    lab.powerOff(standby);
    witnessRecord.awaitSoleHolder(active);
    application.awaitWrites();
    Instant archived = Instant.now();
    String lastSegment = backups.archiveWal(active);
    List<String> earlierBackups = backups.knownTo(active);
    assertThat(earlierBackups).isNotEmpty();
    lab.powerOff(active);
    lab.powerOn(standby);
    witnessRecord.awaitStanding(standby, "older|behind");
    application.acceptLossSince(archived);

    String output = CLUSTER.succeeds("serve-old-data", "--on", standby);

    Instant served = Instant.now();
    log(output);
    assertThat(output.replaceAll("\\s+", " "))
        .containsSubsequence("recovers the changes up to about", "archive was replayed to its end");
    application.awaitWrites();
    application.assertComplete(client);
    assertThat(timelineOf(backups.archiveWal(standby))).isGreaterThan(timelineOf(lastSegment));
    backups.awaitAnother(standby, earlierBackups);
    log("measured: a backup of the new timeline after " + since(served));

    witnessRecord.awaitSoleHolder(standby);
    lab.powerOff(standby);
    var abandoned = new StaleCopy(CLUSTER, active);
    abandoned.assertRefusesAfterABoot();
    abandoned.replaceWithThePeersCopy();
    application.assertStatusAgrees(true);
  }

  private static long timelineOf(String segment) {
    return Long.parseLong(segment.substring(0, 8), 16);
  }

  @Test
  @Order(7)
  void aSoleHolderOutlivesTheWitness() throws Exception {
    lab.powerOff(standby);
    witnessRecord.awaitSoleHolder(active);
    application.awaitWrites();

    assertServesOnAfterTheLossOf(WITNESS, active);
  }

  @Test
  @Order(8)
  void theLeaveFollowsASwitchoverWithoutTheWitness() throws Exception {
    lab.powerOff(WITNESS);
    witnessRecord.awaitLeave(active);

    CLUSTER.succeeds("switchover", "--to", standby, "--wait", "2m");

    witnessRecord.awaitLeave(standby);
    assertServesOnAfterTheLossOf(active, standby);
  }

  /// Powers off the survivor's last companion, and later boots both. Neither may restart anything.
  private void assertServesOnAfterTheLossOf(String companion, String survivor) throws Exception {
    String boot = machines.bootId(survivor).orElseThrow();
    String serverStart = client.serverStartTime();
    Instant loss = Instant.now();

    lab.powerOff(companion);

    String hasNoQuorum = "[ \"$(crm_node -q)\" = 0 ]";
    machines.awaitOn(survivor, "has lost its quorum", hasNoQuorum);
    Thread.sleep(WITHOUT_QUORUM);
    assertThat(machines.bootId(survivor)).as("the survivor's boot ID").contains(boot);
    application.longestPauseSince(loss);
    assertThat(client.servingHost()).isEqualTo(survivor);
    assertThat(client.serverStartTime()).isEqualTo(serverStart);
    lab.powerOn(CLUSTER.peerOf(survivor));
    lab.powerOn(WITNESS);
    application.assertRedundantAndComplete();
    assertThat(client.serverStartTime()).as("after the others' return").isEqualTo(serverStart);
  }

  /// The active node's service is stopped first, because its next report would fill the record.
  @Test
  @Order(9)
  void aBlankRecordGrantsNothingAndIsSeededAgain() throws Exception {
    String data = witnessRecord.dataId(active);
    machines.run(active, "systemctl stop futago-record");
    machines.run(
        WITNESS, "flock %1$s truncate --no-create -s 0 %1$s".formatted(WitnessRecord.FILE));

    lab.powerOff(active);

    witnessRecord.awaitStanding(standby, "blank");
    new StaleCopy(CLUSTER, standby).assertRefuses(Instant.now().plusSeconds(1));
    lab.powerOn(active);
    application.assertRedundantAndComplete();
    assertThat(witnessRecord.dataId(standby)).isEqualTo(data);
  }

  @Test
  @Order(10)
  void aFullDiskOnTheWitnessDoesNotStopAFailover() throws Exception {
    String filler = WitnessRecord.FILE + ".filler";
    try {
      machines.run(
          WITNESS,
          """
          fallocate -l $(($(stat -f -c '%%f * %%S' %1$s))) %2$s; head -c 64M /dev/zero >>%2$s
          sync; [ "$(stat -f -c %%a %1$s)" = 0 ]
          """
              .formatted(WitnessRecord.FILE, filler));
      // This ends the standby's connection, so it must log in to the full machine.
      machines.run(standby, "systemctl restart futago-record");
      Instant cut = Instant.now();

      lab.powerOff(active);

      application.longestPauseSince(cut);
      assertThat(client.servingHost()).isEqualTo(standby);
    } finally {
      machines.run(WITNESS, "rm -f " + filler);
    }
    lab.powerOn(active);
    application.assertRedundantAndComplete();
  }

  @Test
  @Order(11)
  void aSnapshotOfANodeThatRanAloneIsRefused() throws Exception {
    new LoneSnapshot(CLUSTER).assertRefused(active);

    application.assertStatusAgrees(true);
  }
}
