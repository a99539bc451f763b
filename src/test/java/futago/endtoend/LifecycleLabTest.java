package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static futago.endtoend.RunningApplication.RECOVERY_TIMEOUT;
import static futago.endtoend.WitnessRecord.WITNESS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import futago.practice.lab.SpareMachines;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Takes the recommended cluster through its life, while an application writes. After each step an
/// independent client checks all rows, and `status` must agree with it. Each step needs only a
/// healthy cluster, so it can run alone.
@Tag("lifecycle")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
class LifecycleLabTest {
  private static final String MOUNT = "/mnt/pgsql-data";
  private static final String CLIENT_LINK = "$(sed -n 's/^interface //p' /run/futago-guard/status)";
  private static final int ADDED_MIB = 128;

  /// Less than the 90 s for which DRBD would wait for a fence device without the witness's vote.
  private static final Duration SHORT_WAIT_FOR_FENCING = Duration.ofSeconds(75);

  /// Longer than the interval of DRBD's monitor, which is the longest that depends on the host
  /// name.
  private static final Duration EVERY_MONITOR = Duration.ofSeconds(40);

  @RegisterExtension private static final RecommendedCluster CLUSTER = new RecommendedCluster();

  private final RunningApplication application = CLUSTER.application();
  private final ApplicationClient client = CLUSTER.client();
  private final LabMachines machines = CLUSTER.machines();
  private String active;
  private String standby;
  private String serverStart;
  private Instant start;

  @BeforeEach
  void noteTheRoles() throws Exception {
    active = client.servingHost();
    standby = CLUSTER.peerOf(active);
    serverStart = client.serverStartTime();
    start = Instant.now();
  }

  /// The login shell, the host names and the revoked catalog stay as they are for all later steps.
  @Test
  @Order(1)
  void hardening() throws Exception {
    int earlierAlerts = CLUSTER.alerts().size();
    String rules = MOUNT + "/data/pg_hba.conf";
    String reload = "kill -HUP $(head -n 1 %s/data/postmaster.pid)".formatted(MOUNT);
    machines.run(
        active,
        "cd /; runuser -u postgres -- psql -Xqc 'REVOKE SELECT ON pg_stat_database FROM PUBLIC'");
    LabMachines.inParallel(
        CLUSTER.nodes(),
        node ->
            machines.run(
                node,
                """
                usermod -s /usr/sbin/nologin postgres &&
                echo %s.example.co.jp >/etc/hostname && hostname -F /etc/hostname && sync
                """
                    .formatted(node)));
    machines.run(
        active,
        """
        tc qdisc add dev %1$s clsact &&
        tc filter add dev %1$s ingress protocol ip flower ip_proto icmp action drop &&
        sed -i '1i local all all scram-sha-256' %2$s && %3$s
        """
            .formatted(CLIENT_LINK, rules, reload));

    await(
        "both nodes have been monitored, and the owner is told",
        RECOVERY_TIMEOUT,
        () ->
            Instant.now().isAfter(start.plus(EVERY_MONITOR))
                && machines
                    .run(active, "cat /run/futago-guard/status /run/futago-health/*.warnings")
                    .matches("(?s).*network filtered.*local-login.*"));

    assertThat(CLUSTER.futago("status").output())
        .contains("is running on " + active, "refuses the local login", "ping targets");
    machines.run(
        active,
        "tc qdisc del dev %s clsact && sed -i 1d %s && %s".formatted(CLIENT_LINK, rules, reload));
    application.assertHealthyAndComplete();
    assertThat(client.serverStartTime()).isEqualTo(serverStart);
    assertThat(CLUSTER.alerts().stream().skip(earlierAlerts))
        .noneMatch(alert -> alert.contains("Act now"));
  }

  @Test
  @Order(2)
  void eavesdropping() throws Exception {
    new TunnelTrial(CLUSTER).assertRowsCannotBeRead();
  }

  /// The client's password is right for every role here, so only the rules can refuse it.
  @Test
  @Order(3)
  void safeDefaults() throws Exception {
    assertThat(
            client.query("app", "SELECT upper('müller'), 'müller' ILIKE 'MÜLLER', 'adam' < 'Zoe'"))
        .isEqualTo("MÜLLER|t|t");
    assertThat(client.refusal("sslmode=disable")).contains("no encryption");
    assertThat(client.refusal("user=postgres")).contains("rejects connection");

    CLUSTER.asSuperuser(
        "CREATE ROLE boss LOGIN PASSWORD '%s'".formatted(LabCluster.PASSWORD.replace("'", "''")));
    assertThat(client.refusal("user=boss")).isEmpty();
    CLUSTER.asSuperuser("ALTER ROLE boss SUPERUSER");
    await(
        "the new superuser is refused",
        RECOVERY_TIMEOUT,
        () -> client.refusal("user=boss").contains("rejects connection"));
    CLUSTER.asSuperuser("DROP ROLE boss");
  }

  @Test
  @Order(4)
  void tunnelFailure() throws Exception {
    new TunnelTrial(CLUSTER).assertAFailureIsALinkFailure();
  }

  @Test
  @Order(5)
  void powerLoss() throws Exception {
    int earlierAlerts = CLUSTER.alerts().size();

    CLUSTER.cutPower(active);

    application.longestPauseSince(start);
    assertThat(client.servingHost()).isEqualTo(standby);
    CLUSTER.restorePower(active);
    application.assertHealthyAndComplete();
    await(
        "an alert reports the outage or the move",
        RECOVERY_TIMEOUT,
        () ->
            CLUSTER.alerts().stream()
                .skip(earlierAlerts)
                .anyMatch(alert ->
                    alert.matches(".*(database is down|%s took over).*".formatted(standby))));
    if (CLUSTER.hasFenceDevices()) {
      assertFencingIsReported(earlierAlerts);
    }
  }

  private void assertFencingIsReported(int earlierAlerts) throws Exception {
    assertThat(machines.run(standby, "stonith_admin --history " + active))
        .as("the fencing history")
        .containsPattern("reboot of " + active + " successful");
    String fenced = standby + " fenced " + active;
    assertThat(CLUSTER.futago("status").output()).contains("last fencing: " + fenced);
    await(
        "the history names the fencing",
        RECOVERY_TIMEOUT,
        () -> CLUSTER.futago("history").output().contains(fenced));
    await(
        "an alert names the fencing",
        RECOVERY_TIMEOUT,
        () ->
            CLUSTER.alerts().stream()
                .skip(earlierAlerts)
                .anyMatch(alert -> alert.contains(fenced)));
  }

  @Test
  @Order(6)
  void partition() throws Exception {
    new NetworkPartition(CLUSTER, CLUSTER.cluster().protection()).run();

    application.assertStatusAgrees(true);
  }

  /// The standby returns from a snapshot, and must then serve an update that the snapshot lacks.
  @Test
  @Order(7)
  void rollback() throws Exception {
    var trial = new RollbackTrial(CLUSTER.lab(), machines, client);
    String boot = machines.bootId(standby).orElseThrow();
    try (var snapshot = trial.snapshotAndUpdate(standby, active)) {
      snapshot.restore(MachineSnapshot.Scope.MACHINE);
    }
    CLUSTER.restorePower(standby);
    await(
        "the standby has booted",
        RECOVERY_TIMEOUT,
        () -> machines.bootId(standby).filter(id -> !id.equals(boot)).isPresent());
    application.awaitRedundancy();
    trial.assertEqualDisks(active, standby);
    await(
        "the status is healthy",
        RECOVERY_TIMEOUT,
        () -> CLUSTER.status().at("/health/whole").asBoolean());

    CLUSTER.cutPower(active);

    trial.assertUpdated();
    assertThat(client.servingHost()).isEqualTo(standby);
    trial.dropTable();
    CLUSTER.restorePower(active);
    application.assertHealthyAndComplete();
    assertThat(CLUSTER.futago("status").output()).contains(RollbackFixture.ROLLBACK_WORDS);
    assertThat(CLUSTER.futago("history").output()).contains(RollbackFixture.ROLLBACK_WORDS);
    await(
        "an alert says why",
        RECOVERY_TIMEOUT,
        () ->
            CLUSTER.alerts().stream()
                .anyMatch(alert -> alert.contains(RollbackFixture.ROLLBACK_WORDS)));
  }

  @Test
  @Order(8)
  void blackout() throws Exception {
    assumeFalse(CLUSTER.hasFenceDevices(), "a fence device would boot the dead node");

    new Blackout(CLUSTER, active).ofTheNodes();

    application.assertStatusAgrees(true);
  }

  /// The stop comes first, so the power cut also shows that the witness has resumed its watch.
  @Test
  @Order(9)
  void silentNodes() throws Exception {
    new SilentNodes(CLUSTER).afterAPlannedStop();
    new SilentNodes(CLUSTER).afterAPowerCut();
  }

  @Test
  @Order(10)
  void tableRestore() throws Exception {
    String beforeTheMistake = client.query("app", "SELECT now()");
    CLUSTER.asSuperuser("DROP TABLE film_actor CASCADE");
    assertThat(client.rowHashes()).noneMatch(line -> line.startsWith("app.film_actor|"));

    SmallSystemDisks.during(
        CLUSTER,
        () -> {
          CLUSTER.succeeds("restore", "--table", "film_actor", "--to", beforeTheMistake);
          assertThat(CLUSTER.succeeds("drill", "restore")).contains("active node runs it");
        });
    assertThat(machines.run(active, "cat /var/lib/futago-backup/proof-*")).startsWith("proven");

    application.assertHealthyAndComplete();
    assertThat(client.serverStartTime()).isEqualTo(serverStart);
  }

  @Test
  @Order(11)
  void breakIn() throws Exception {
    new BreakIn(CLUSTER, active).run();

    application.assertHealthyAndComplete();
    assertThat(client.serverStartTime()).isEqualTo(serverStart);
  }

  @Test
  @Order(12)
  void reinstalledWitness() throws Exception {
    ReinstalledWitness.through(CLUSTER);

    application.assertHealthyAndComplete();
  }

  @Test
  @Order(13)
  void rejectedSetting() throws Exception {
    String sharedBuffers = client.query("app", "SHOW shared_buffers");
    CLUSTER.spec().withObject("/postgresql/settings").put("shared_buffers", "900GB");

    LabCluster.Result result = CLUSTER.futago("apply", "--yes");

    CLUSTER.spec().withObject("/postgresql").remove("settings");
    assertThat(result.status()).as(result.output()).isOne();
    assertThat(result.output()).contains("rolled back", "shared memory");
    application.longestPauseSince(start);
    application.assertHealthyAndComplete();
    assertThat(client.servingHost()).isEqualTo(active);
    assertThat(client.query("app", "SHOW shared_buffers")).isEqualTo(sharedBuffers);
    assertThat(CLUSTER.succeeds("apply")).contains("Nothing to do");
  }

  @Test
  @Order(14)
  void update() throws Exception {
    String round = Long.toString(start.getEpochSecond());
    String postgresql = "postgresql-" + CLUSTER.spec().at("/postgresql/version").asString();
    LabMachines.inParallel(
        CLUSTER.nodes(),
        node ->
            machines.runScript(node, "offer-updates.sh", round, "true", "corosync", postgresql));
    machines.runScript(WITNESS, "offer-updates.sh", round, "true", "corosync-qnetd", "dbus");
    String witnessBoot = machines.bootId(WITNESS).orElseThrow();
    CLUSTER.succeeds("backup");

    CLUSTER.succeeds("update", "--yes");

    assertThat(machines.run(WITNESS, "dpkg-query -W corosync-qnetd")).endsWith("+lab" + round);
    assertThat(machines.bootId(WITNESS)).isPresent().isNotEqualTo(Optional.of(witnessBoot));
    // The lab's mail and webhook servers run there.
    CLUSTER.lab().addServices();
    application.longestPauseSince(start);
    application.assertHealthyAndComplete();
    assertThat(client.servingHost()).isEqualTo(standby);
    for (String node : CLUSTER.nodes()) {
      assertThat(machines.run(node, "dpkg-query -W corosync " + postgresql).lines())
          .hasSize(2)
          .allMatch(line -> line.endsWith("+lab" + round));
    }
  }

  @Test
  @Order(15)
  void grow() throws Exception {
    long before = fileSystemMiB();
    for (String node : CLUSTER.nodes()) {
      CLUSTER.extendDisk(node, CLUSTER.diskMiB(node) + ADDED_MIB);
    }

    CLUSTER.succeeds("grow", "--yes");

    application.longestPauseSince(start);
    application.assertHealthyAndComplete();
    assertThat(fileSystemMiB() - before).isBetween(ADDED_MIB * 9L / 10, (long) ADDED_MIB);
    assertThat(client.serverStartTime()).isEqualTo(serverStart);
  }

  private long fileSystemMiB() throws Exception {
    return Long.parseLong(
        machines.run(active, "echo $(($(stat -f -c '%b * %S' " + MOUNT + ") >> 20))"));
  }

  /// The standby dies together with its fence device. The new node must then serve all data.
  @Test
  @Order(16)
  void replaceNode() throws Exception {
    // Adding a machine starts every fence device, so it must come first.
    SpareMachines.Addresses addresses = machines.addSpare("carol");
    CLUSTER.prepare("carol", CLUSTER.diskMiB(active));
    Instant failure = Instant.now();
    machines.destroy(standby);
    assertThat(application.longestPauseSince(failure)).isLessThan(SHORT_WAIT_FOR_FENCING);
    application.assertStatusAgrees(false);
    CLUSTER.putInPlaceOf(standby, "carol", addresses);
    CLUSTER.succeeds("replace-node", "--confirm", standby);

    assertThat(client.serverStartTime()).isEqualTo(serverStart);
    CLUSTER.succeeds("switchover", "--yes");
    application.assertHealthyAndComplete();
    assertThat(client.servingHost()).isEqualTo("carol");
  }

  /// The data must stay usable by a single PostgreSQL server.
  @Test
  @Order(17)
  void remove() throws Exception {
    CLUSTER.succeeds("remove", "--yes");

    assertThat(client.canConnect()).isFalse();
    assertThat(CLUSTER.futago("status").status()).isNotZero();
    for (String node : CLUSTER.nodes()) {
      assertThat(machines.run(node, "systemctl list-units --no-legend --state=active"))
          .contains("ssh.service")
          .doesNotContain("corosync", "pacemaker")
          .doesNotContainPattern("futago-(?!lab)");
    }
    machines.run(
        active,
        """
        mount --mkdir -t ext4 /dev/mapper/data %1$s && install -d -o postgres /run/postgresql && cd / &&
        runuser -u postgres -- /usr/lib/postgresql/*/bin/pg_ctl -D %1$s/data -l /tmp/single.log -w start
        """
            .formatted(MOUNT));
    application.assertComplete(CLUSTER.clientOf(active));
  }
}
