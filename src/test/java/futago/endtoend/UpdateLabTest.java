package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.engine.RunEvent;
import futago.engine.StepId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Rolling updates of real machines with fence devices, while a client writes through the virtual
/// IP.
@Tag("upkeep")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
class UpdateLabTest {
  private static final List<String> NODES = List.of("alice", "bob");
  private static final String POSTGRESQL = "postgresql-$(ls /usr/lib/postgresql)";

  /// The update of the TLS library needs a reboot.
  private static final String EVERYTHING =
      "corosync pacemaker " + POSTGRESQL + " $(dpkg -S '*/libssl.so.3' | cut -d: -f1)";

  /// How much two switchovers can differ on a machine that runs nothing else.
  private static final Duration NOISE = Duration.ofSeconds(3);

  @RegisterExtension static final LabFixture FIXTURE = new LabFixture(ClusterKind.FENCED);

  private static UpkeepLab lab;
  private static LabCluster cluster;
  private static long round;

  private String active;
  private String standby;
  private Instant start;

  @BeforeAll
  static void startClient() throws Exception {
    // A reused lab needs higher versions than its last run installed.
    round = Instant.now().getEpochSecond();
    lab = new UpkeepLab(FIXTURE);
    cluster = lab.cluster;
    lab.startClient();
  }

  @AfterAll
  static void stopClient() throws Exception {

    lab.close();
  }

  @BeforeEach
  void findRoles() throws Exception {
    active = lab.inspector.active();
    standby = TwoHosts.peerOf(active);
    start = Instant.now();
  }

  @Test
  @Order(1)
  void anUpdateWithRebootsCostsOneSwitchover() throws Exception {
    offer(EVERYTHING, "true");
    assertThat(update(0, "--check"))
        .contains("Updates pending on alice", "Updates pending on bob", "A reboot is needed")
        .containsPattern("corosync: .*lab.* \\(security\\)");
    List<String> boots = bootIds();

    start = Instant.now();
    assertThat(update(0, "--yes"))
        .contains("Downtime: one switchover from " + active + " to " + standby);

    List<Duration> outages = lab.outagesSince(start);
    assertThat(outages).hasSize(1);
    assertThat(bootIds()).doesNotContainAnyElementsOf(boots);
    assertThat(lab.inspector.active()).isEqualTo(standby);
    assertUpdated();
    Instant beforeSwitchover = Instant.now();
    cluster.succeeds("switchover", "--yes");
    assertThat(outages.getFirst())
        .isLessThan(lab.outagesSince(beforeSwitchover).getFirst().plus(NOISE));
  }

  @Test
  @Order(2)
  void theSameCommandFinishesAfterFutagoWasKilled() throws Exception {
    offer(EVERYTHING, "true");
    start = Instant.now();

    killFutago(duringUnpacking(standby));
    String reboot = "update.reboot@" + standby;
    FutagoRun rebooting = at(reboot);
    LabCluster.await(
        standby + " is down",
        UpkeepLab.LONG,
        () ->
            rebooting.events().stream()
                .anyMatch(event ->
                    event instanceof RunEvent.Delayed delayed
                        && delayed.step().equals(StepId.of(reboot))));
    killFutago(rebooting);
    LabCluster.await(
        standby + " is back",
        UpkeepLab.LONG,
        () ->
            cluster
                .on(standby, "test -e /run/reboot-required || systemctl is-active pacemaker")
                .equals("active"));
    FutagoRun moving = at("update.switchover@" + standby);
    LabCluster.await(
        "the move has begun",
        UpkeepLab.LONG,
        () -> cluster.on(active, "cibadmin --query --scope constraints").contains("cli-"));
    killFutago(moving);
    update(0, "--yes");

    assertThat(lab.outagesSince(start)).hasSize(1);
    assertUpdated();
  }

  @Test
  @Order(3)
  void theSameCommandFinishesAfterPowerCuts() throws Exception {
    offer(EVERYTHING, "true");
    start = Instant.now();

    cutPower(standby, duringUnpacking(standby));
    assertThat(lab.outagesSince(start)).isEmpty();
    // The database is down until the active node is back and has seen its peer.
    cutPower(active, duringUnpacking(standby));
    FutagoRun last = at("update.rejoin@" + active);
    Instant afterSwitchover = Instant.now();
    cutPower(active, last);
    // The peer fences a member that loses power, which can restart it once more.
    LabCluster.await(
        active + " is a member again",
        UpkeepLab.LONG,
        () ->
            cluster
                .on(standby, "crm_mon -1")
                .matches("(?s).*(Node %1$s: standby|Online: [^\n]*%1$s).*".formatted(active)));
    update(0, "--yes");

    assertThat(lab.outagesSince(afterSwitchover)).isEmpty();
    assertUpdated();
  }

  @Test
  @Order(4)
  void aBrokenPackageStopsTheUpdateAtTheStandby() throws Exception {
    offer("corosync", "sed -i '1a echo deliberately broken; exit 1' DEBIAN/postinst");
    assertThat(update(1, "--yes")).contains("deliberately broken", "To continue, fix the cause");

    offer("corosync", "true");
    offer(POSTGRESQL, "truncate --size=4096 usr/lib/postgresql/*/bin/postgres");
    String output = update(1, "--yes");
    assertThat(output).contains("update.test@" + standby).doesNotContain("update.rejoin@");
    assertThat(cluster.on(active, "dpkg-query -W")).doesNotContain("+lab" + round);

    Matcher goBack =
        Pattern.compile("To go back instead, run \"(.*?)\" and \"(.*?)\"").matcher(output);
    assertThat(goBack.find()).as(output).isTrue();
    cluster.runOrFail(
        standby,
        "export DEBIAN_FRONTEND=noninteractive; %s -y && %s"
            .formatted(goBack.group(1), goBack.group(2)));
    LabCluster.await(
        standby + " has joined",
        UpkeepLab.LONG,
        () -> cluster.on(standby, "crm_mon -1").contains("partition with quorum"));
    cluster.succeeds("online", standby, "--yes");
    lab.assertHealthyWithoutLoss();
    assertThat(lab.outagesSince(start)).isEmpty();
    cluster.succeeds("switchover", "--yes");
    lab.assertHealthyWithoutLoss();
  }

  @Test
  @Order(5)
  void aKernelWithoutDrbdIsNotBooted() throws Exception {
    offer("corosync " + POSTGRESQL, "true");
    cluster.runOrFail(standby, "touch /boot/vmlinuz-99.0.0");
    List<String> boots = bootIds();

    assertThat(update(1, "--yes")).contains("Kernel 99.0.0 has no DRBD module.");
    assertThat(lab.outagesSince(start)).isEmpty();

    cluster.runOrFail(standby, "rm /boot/vmlinuz-99.0.0");
    update(0, "--yes");
    assertThat(bootIds()).isEqualTo(boots);
    assertUpdated();
  }

  @Test
  @Order(6)
  void theDatabaseReturnsIfItCannotStartOnTheUpdatedNode() throws Exception {
    lab.inspector.sql("ALTER SYSTEM SET shared_preload_libraries = auto_explain");
    // A missing library would stop the update before the switchover. This one passes that check,
    // and only the server notices that it is not a PostgreSQL module.
    offer(POSTGRESQL, "cp -L /usr/lib/*/libz.so.1 usr/lib/postgresql/*/lib/auto_explain.so");

    assertThat(update(1, "--yes"))
        .contains("failed to start on " + standby, "on its original node again")
        .containsPattern("pgsql[ _]start");

    assertThat(lab.outagesSince(start))
        .singleElement(InstanceOfAssertFactories.DURATION)
        .isLessThan(Duration.ofMinutes(2));
    assertThat(lab.inspector.active()).isEqualTo(active);
    lab.assertHealthyWithoutLoss();
  }

  /// Offers new versions of the packages on both nodes.
  ///
  /// @param alter a command that changes each unpacked package
  private static void offer(String packages, String alter) throws Exception {
    round++;
    String[] names = cluster.on("alice", "echo " + packages).split(" ", -1);
    for (String node : NODES) {
      lab.runScript(
          node,
          "offer-updates.sh",
          Stream.concat(Stream.of(Long.toString(round), alter), Stream.of(names))
              .toArray(String[]::new));
    }
  }

  private static String update(int status, String option) throws Exception {
    return lab.exitsWith(status, cluster.spec(), "update", option);
  }

  /// Starts an update and waits until it has reached the step.
  private static FutagoRun at(String step) throws Exception {
    FutagoRun run =
        cluster
            .launch()
            .start(List.of(LabCluster.words("update", cluster.spec(), "--yes", "--wait", "5m")));
    assertThat(run.await(FutagoRun.hasReached(step))).as(run.output()).isTrue();
    return run;
  }

  private static FutagoRun duringUnpacking(String node) throws Exception {
    FutagoRun run = at("update.install@" + node);
    cluster.runOrFail(
        node,
        "timeout 300 sh -c 'until pgrep -f \"^/usr/bin/dpkg .*--unpack\"; do sleep 0.2; done' &&"
            + " sleep 2");
    return run;
  }

  private static void killFutago(FutagoRun run) throws Exception {
    assertThat(run.killAfter(Duration.ZERO)).as(run.output()).isTrue();
    LabCluster.log("killed at " + run.lastStartedAction());
  }

  /// Futago might still be working on the other node, so it is stopped as a user would do.
  private static void cutPower(String node, FutagoRun run) throws Exception {
    cluster.lab().powerOff(node);
    LabCluster.log("power of %s cut at %s".formatted(node, run.lastStartedAction()));
    cluster.lab().powerOn(node);
    run.killAfter(Duration.ofSeconds(20));
  }

  private static List<String> bootIds() throws Exception {
    String command = "cat /proc/sys/kernel/random/boot_id";
    return List.of(cluster.on("alice", command), cluster.on("bob", command));
  }

  private static void assertUpdated() throws Exception {
    for (String node : NODES) {
      assertThat(cluster.on(node, "dpkg-query -W corosync " + POSTGRESQL).lines())
          .hasSize(2)
          .allMatch(line -> line.endsWith("+lab" + round));
      assertThat(cluster.on(node, "dpkg --audit")).isEmpty();
    }
    lab.assertHealthyWithoutLoss();
    assertThat(update(0, "--yes")).contains("There is nothing to update.");
  }
}
