package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static futago.endtoend.LabCluster.log;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Tests a cluster's life cycle on two real virtual machines through the CLI. It covers the build,
/// an idempotent rerun, switchover, failover under a writing client, rejoin, a drill, removal and a
/// rebuild on the same nodes. Timeouts are several times the measured durations.
@Tag("lab")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
class LabEndToEndTest {
  private static final String DISCONNECTIONS = "dmesg | grep -c -- '-> StandAlone'";
  private static final String SET_MAINTENANCE =
      "crm_attribute --type crm_config --name maintenance-mode --update %b";

  @RegisterExtension static final LabFixture LAB = new LabFixture(ClusterKind.BLANK);

  private static LabCluster cluster;
  private static LabInspector inspector;

  @BeforeAll
  static void startLab() throws Exception {
    cluster = LAB.cluster();
    inspector = new LabInspector(cluster);
  }

  /// Expected changes from new accounts, new libraries and chrony replacing timesyncd.
  private static final String PACKAGES_CHANGE =
      "file /etc/(passwd|group|shadow|gshadow|subuid|subgid)-? .*|file /etc/(ld.so.cache|mailcap"
          + "|adjtime|resolv.conf) .*|file /etc/(ssl|systemd/timesyncd.conf|dbus-1)/?.*"
          + "|unit (systemd-timesyncd|systemd-time-wait-sync|chrony|dbus-org.freedesktop.timesync1"
          + "|proc-fs-nfsd|nfs)[.-].*|mount /(run|sys|proc)/.*";

  /// Paths at which Futago must leave no file behind.
  private static final String FUTAGO_PATHS =
      "/etc/(hosts|hostname|nftables.conf|futago.*|drbd.d/pgsql.res|corosync/.*|default/pacemaker"
          + "|(rsyslog|logrotate).d/.*futago.*|systemd/system/futago.*)";

  /// Each node's inventory before the first change.
  private static final Map<String, Set<String>> found = new java.util.TreeMap<>();

  @Test
  @Order(1)
  void checkChangesNothing() throws Exception {
    for (String node : List.of("alice", "bob")) {
      found.put(node, inventory(node));
    }
    List<String> before = fingerprint("alice");

    cluster.succeeds("check");

    assertThat(fingerprint("alice")).containsExactlyElementsOf(before);
  }

  @Test
  @Order(2)
  void applyBuildsTheCluster() throws Exception {
    var result = cluster.succeeds("apply");

    assertThat(result.output()).doesNotContain(LabCluster.PASSWORD);
    inspector.awaitHealthy(Duration.ofMinutes(3));
    assertThat(cluster.on("alice", "systemctl is-enabled pacemaker corosync"))
        .isEqualTo("enabled\nenabled");
    cluster.saveBaseline();
  }

  /// Reruns `apply` as a sudo user: a different login must not cause changes either.
  @Test
  @Order(3)
  void theSecondApplyChangesNothing() throws Exception {
    List<String> alice = fingerprint("alice");
    List<String> bob = fingerprint("bob");
    assertThat(inspector.active().equals("alice") ? alice : bob)
        .anyMatch(line -> line.startsWith("/mnt/pgsql-data/data/postgresql.conf "));
    Path spec = Path.of("target/lab/sudo.json");
    Files.writeString(
        spec,
        Files.readString(cluster.spec())
            .replace("\"user\" : \"root\"", "\"user\" : \"futago\", \"sudo\" : true")
            .replace("\"user\": \"root\"", "\"user\": \"futago\", \"sudo\": true")
            .replaceAll(",\\s*\"sudo\"\\s*:\\s*false", ""));

    var wrong =
        cluster.futagoWith(
            Map.of("FUTAGO_SUDO_PASSWORD", "wrong"), LabCluster.words("apply", spec));
    assertThat(wrong.status()).as(wrong.output()).isEqualTo(1);

    var right =
        cluster.futagoWith(
            Map.of("FUTAGO_SUDO_PASSWORD", "futago"), LabCluster.words("apply", spec));
    assertThat(right.status()).as(right.output()).isZero();
    assertThat(fingerprint("alice")).containsExactlyElementsOf(alice);
    assertThat(fingerprint("bob")).containsExactlyElementsOf(bob);
    log(right.output().lines().reduce((_, last) -> last).orElse(""));
  }

  /// Does not switch back, because `apply` has already tested both directions without a client.
  @Test
  @Order(4)
  void switchoverLosesNothing() throws Exception {
    String active = inspector.active();
    String other = TwoHosts.peerOf(active);
    try (ClientRun client = cluster.startClient()) {
      await("the client writes", Duration.ofMinutes(2), () -> client.acknowledged().size() > 10);

      cluster.succeeds("switchover", "--wait", "5m");
      assertThat(inspector.active()).isEqualTo(other);

      Set<Long> before = client.acknowledged();
      await(
          "the client writes again",
          Duration.ofMinutes(2),
          () -> client.acknowledged().size() > before.size() + 10);
      log("switchover: longest outage " + client.longestGapMillis() + " ms");
      inspector.assertNothingIsLost(client);
      inspector.sql("DROP TABLE client_rows");
    }
    assertThat(cluster.runOrFail(other, "cibadmin --query --scope constraints"))
        .doesNotContain("cli-");
  }

  /// Sets what a switchover leaves behind if its node loses power: a ban and a cluster property.
  @Test
  @Order(5)
  void cleanupRemovesOnlyTheBanOfAnInterruptedSwitchover() throws Exception {
    String active = inspector.active();
    cluster.runOrFail(
        active, "crm_resource --ban --resource group_pgsql --node " + TwoHosts.peerOf(active));
    cluster.succeeds("cleanup");
    assertThat(cluster.on(active, "cibadmin --query --scope constraints")).contains("cli-ban");

    cluster.runOrFail(active, "crm_attribute --type crm_config --name futago-move --update lost");
    cluster.succeeds("cleanup");

    assertThat(cluster.on(active, "cibadmin --query --scope configuration"))
        .contains("group_pgsql")
        .doesNotContain("cli-ban", "futago-move");
    inspector.awaitHealthy(Duration.ofMinutes(3));
  }

  @Test
  @Order(6)
  void theDatabaseReturnsIfTheTargetOfASwitchoverLosesPower() throws Exception {
    String source = inspector.active();
    String target = TwoHosts.peerOf(source);
    try (ClientRun client = cluster.startClient();
        var executor = Executors.newVirtualThreadPerTaskExecutor()) {
      await("the client writes", Duration.ofMinutes(2), () -> client.acknowledged().size() > 10);
      var switchover =
          executor.submit(
              () -> cluster.futago(LabCluster.words("switchover", cluster.spec(), "--wait", "5m")));
      await(
          "the database stops",
          Duration.ofMinutes(8),
          () -> cluster.on(source, "pgrep -cx postgres").equals("0"));

      cluster.lab().powerOff(target);

      int before = client.acknowledged().size();
      // Less than the timeout of the move.
      await(
          source + " serves again",
          Duration.ofMinutes(4),
          () -> client.acknowledged().size() > before + 10);
      log("switchover to a failing node: down for " + client.longestGapMillis() + " ms");
      assertThat(switchover.get().status()).isEqualTo(1);
      log(switchover.get().output());
      inspector.assertNothingIsLost(client);
      inspector.sql("DROP TABLE client_rows");
    }
    assertThat(cluster.runOrFail(source, "cibadmin --query --scope constraints"))
        .doesNotContain("cli-");
    cluster.lab().powerOn(target);
    inspector.awaitHealthy(Duration.ofMinutes(10));
  }

  @Test
  @Order(7)
  void theActiveNodeIsKilledAndNothingIsLost() throws Exception {
    String active = inspector.active();
    String survivor = TwoHosts.peerOf(active);
    try (ClientRun client = cluster.startClient()) {
      await("the client writes", Duration.ofMinutes(2), () -> client.acknowledged().size() > 20);
      cluster.lab().powerOff(active);
      int before = client.acknowledged().size();
      await(
          survivor + " serves",
          Duration.ofMinutes(5),
          () -> client.acknowledged().size() > before + 10);
      log(
          "power-off of %s: down for %d ms, %d rows acknowledged"
              .formatted(active, client.longestGapMillis(), client.acknowledged().size()));
      assertThat(inspector.active()).isEqualTo(survivor);
      inspector.assertNothingIsLost(client);
      inspector.sql("DROP TABLE client_rows");
    }
    cluster.lab().powerOn(active);
    await(
        active + " is back, secondary and UpToDate",
        Duration.ofMinutes(10),
        () ->
            cluster
                .on(survivor, "cat /proc/drbd")
                .contains("ro:Primary/Secondary ds:UpToDate/UpToDate"));
    inspector.awaitHealthy(Duration.ofMinutes(5));
    assertThat(inspector.active()).isEqualTo(survivor);
  }

  @Test
  @Order(8)
  void aDrillLosesNoRowsAndRestoresTheRoles() throws Exception {
    String active = inspector.active();

    var result = cluster.drill("replication-link-then-power-off");

    log(result.output());
    assertThat(result.status()).as(result.output()).isZero();
    assertThat(result.output()).contains("Lost: 0.");
    inspector.awaitHealthy(Duration.ofMinutes(3));
    assertThat(inspector.active()).isEqualTo(active);
  }

  @Test
  @Order(9)
  void standbyAndOnline() throws Exception {
    String idle = TwoHosts.peerOf(inspector.active());
    cluster.succeeds("standby", idle);
    await(
        idle + " is in standby",
        Duration.ofMinutes(3),
        () -> cluster.on(idle, "crm_mon -1").contains("Node " + idle + ": standby"));
    cluster.succeeds("online", idle);
    inspector.awaitHealthy(Duration.ofMinutes(5));
  }

  /// When its address disappears, DRBD goes StandAlone until a Futago service reconnects it.
  /// Pacemaker is in maintenance mode meanwhile, because it would see its only link fail and might
  /// promote the standby too.
  @Test
  @Order(10)
  void aBrieflyMissingAddressIsTolerated() throws Exception {
    String active = inspector.active();
    String idle = TwoHosts.peerOf(active);
    String before = cluster.on(idle, DISCONNECTIONS);
    cluster.runOrFail(active, SET_MAINTENANCE.formatted(true));
    cluster.runOrFail(
        idle,
        """
        own=$(drbdadm sh-ip pgsql)
        set -- $(ip -o -4 address show to "$own")
        nohup sh -c "ip address del $4 dev $2; sleep 10; ip address add $4 dev $2" >/dev/null 2>&1 </dev/null &
        """);
    await(
        "DRBD gives up",
        Duration.ofMinutes(2),
        () -> cluster.on(idle, DISCONNECTIONS).matches("(?!" + before + "$)\\d+"));
    await(
        "DRBD is connected",
        Duration.ofMinutes(3),
        () -> cluster.on(idle, "drbdadm cstate pgsql").equals("Connected"));
    cluster.runOrFail(active, SET_MAINTENANCE.formatted(false));
    inspector.awaitHealthy(Duration.ofMinutes(5));
  }

  /// The rest of the matrix is in `FaultMatrixLabTest`.
  @Test
  @Order(11)
  void aHungServerAndADeadClientPortAreSurvived() throws Exception {
    cluster.runOnBothOrFail("ip route add default via 192.168.137.1 dev eth0 metric 900");
    cluster.protect(List.of(LabProtection.NETWORK));
    cluster.succeeds("apply");
    inspector.awaitHealthy(Duration.ofMinutes(5));

    new FaultTrial(cluster, MatrixCell.named("postgres-frozen/active"), Optional.empty()).run();
    new FaultTrial(cluster, MatrixCell.named("client-port-silent/active"), Optional.empty()).run();

    assertThat(cluster.succeeds("history").output())
        .contains("PostgreSQL failed on", "lost the client network");
  }

  @Test
  @Order(13)
  void removeStopsTheClusterAndKeepsTheData() throws Exception {
    inspector.sql("CREATE TABLE kept AS SELECT 42 AS answer");

    cluster.succeeds("remove", "--yes");

    for (String node : List.of("alice", "bob")) {
      assertThat(cluster.on(node, "systemctl is-active corosync pacemaker").lines())
          .containsExactly("inactive", "inactive");
      assertThat(cluster.on(node, "ls /etc/drbd.d; cat /proc/drbd"))
          .doesNotContain("pgsql.res")
          .doesNotContain("cs:");
      assertThat(cluster.on(node, "grep -rlE 'Written by Futago|^# futago ' /etc || true"))
          .isEmpty();
      assertThat(cluster.on(node, "ls /etc/corosync/authkey /etc/futago 2>/dev/null")).isEmpty();
      assertNodeIsRestored(node);
    }
  }

  /// Asserts that `remove` restored the node. Packages and their accounts remain, but nothing else
  /// may have changed, and Futago must have left no file in /etc.
  private static void assertNodeIsRestored(String node) throws Exception {
    Set<String> now = inventory(node);
    Set<String> gone = new TreeSet<>(found.get(node));
    gone.removeAll(now);
    Set<String> come = new TreeSet<>(now);
    come.removeAll(found.get(node));
    log(node + " after remove: gone or changed " + gone);
    assertThat(gone).filteredOn(line -> !line.matches(PACKAGES_CHANGE)).isEmpty();
    assertThat(come).noneMatch(line -> line.matches("mount (/mnt/.*|.* /dev/drbd.*)"));
    List<String> files =
        come.stream()
            .filter(line -> line.startsWith("file /etc/"))
            .filter(line -> !line.matches(PACKAGES_CHANGE))
            .map(line -> line.split(" ", -1)[1])
            .toList();
    String unowned =
        cluster.on(
            node,
            "for f in "
                + String.join(" ", files)
                + "; do dpkg -S $f >/dev/null 2>&1 || ucfq -w $f 2>/dev/null | grep -q : || echo"
                + " $f; done");
    log(node + " after remove: of no package " + unowned.replace("\n", " "));
    assertThat(unowned.lines()).noneMatch(line -> line.matches(FUTAGO_PATHS));
  }

  /// Lists the checksums of files in /etc, the units with their enablement state, and the mounts.
  private static Set<String> inventory(String node) throws Exception {
    String seen =
        cluster.on(
            node,
            "find /etc -xdev -type f -exec sha256sum {} + | awk '{print \"file\", $2, $1}';"
                + " systemctl list-unit-files --no-legend --no-pager | awk '{print \"unit\", $1,"
                + " $2}'; findmnt -rn -o TARGET,SOURCE,FSTYPE | sed 's/^/mount /'");
    return new TreeSet<>(seen.lines().toList());
  }

  /// Skips the verification stage, which the first `apply` already ran.
  @Test
  @Order(14)
  void applyAfterRemoveReusesTheData() throws Exception {
    cluster.succeeds("apply", "--until", "pacemaker");

    inspector.awaitHealthy(Duration.ofMinutes(3));
    assertThat(inspector.sql("SELECT answer FROM kept")).isEqualTo("42");
  }

  /// Lists the packages, PostgreSQL's start time, and the metadata (size, mtime, mode, owner) of
  /// the configuration, the units, the node programs and Futago's state.
  private static List<String> fingerprint(String node) throws Exception {
    return cluster
        .on(
            node,
            """
            data=/mnt/pgsql-data/data
            find /etc /usr/local /usr/lib/systemd /var/lib/futago $data/*.conf $data/server.* -xdev \\
              -printf '%p %s %T@ %m %u\\n' 2>/dev/null | sort
            head -n 3 $data/postmaster.pid 2>/dev/null
            dpkg-query -W
            """)
        .lines()
        .toList();
  }
}
