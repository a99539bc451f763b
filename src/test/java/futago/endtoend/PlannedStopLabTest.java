package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import futago.practice.lab.LabStatus;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.spec.SpecFields;
import futago.spec.SpecReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Stops and starts the recommended cluster while an application writes, takes it through a power
/// cut, and recovers its `cluster.json`.
@Tag("lifecycle")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
class PlannedStopLabTest {
  @RegisterExtension
  private static final RecommendedCluster CLUSTER = RecommendedCluster.withFenceDevices();

  private final RunningApplication application = CLUSTER.application();
  private final LabMachines machines = CLUSTER.machines();

  @Test
  @Order(1)
  void aStopLeavesEqualDisksWithoutAFailoverOrAnAlert() throws Exception {
    awaitBootAlerts();
    String active = CLUSTER.client().servingHost();
    String standby = CLUSTER.peerOf(active);
    LabMachines.inParallel(CLUSTER.nodes(), node -> machines.run(node, "dmesg --clear"));
    List<Optional<String>> boots = bootIds();
    int alertsBefore = CLUSTER.alerts().size();

    assertThat(succeeds("stop")).contains("Both disks have the same data");

    assertThat(machines.run(active, "dmesg") + machines.run(standby, "dmesg"))
        .contains("role( Primary -> Secondary )")
        .doesNotContain("role( Secondary -> Primary )", "fence-peer", "Outdated");
    assertThat(digestOfDisk(standby)).isEqualTo(digestOfDisk(active));
    assertThat(CLUSTER.futago("status").output()).contains("The cluster is stopped on both nodes");

    assertThat(succeeds("start")).contains("The database is running on");

    application.assertHealthyAndComplete();
    assertThat(bootIds()).as("no fencing").isEqualTo(boots);
    assertThat(machines.run(standby, "cibadmin --query")).doesNotContain("futago-stop");
    assertAlertsRun();
    assertThat(CLUSTER.alerts().stream().skip(alertsBefore))
        .noneMatch(alert -> alert.matches(".*(is down|is offline|is not running).*"));
  }

  @Test
  @Order(2)
  void afterAPowerCutTheClusterStartsAsSoonAsOneNodeHasBooted() throws Exception {
    String first = CLUSTER.nodes().getFirst();

    succeeds("stop", "--power-off");
    await(
        "both nodes have powered off",
        Duration.ofMinutes(3),
        () ->
            CLUSTER.lab().status().nodes().stream()
                .filter(node -> CLUSTER.nodes().contains(node.name()))
                .noneMatch(LabStatus.Node::on));

    CLUSTER.lab().powerOn(first);
    String boot = machines.bootId(first).orElseThrow();

    // The first node might fence its absent peer, which boots that one too.
    application.awaitWrites();
    CLUSTER.lab().powerOn(CLUSTER.peerOf(first));

    application.assertHealthyAndComplete();
    assertThat(machines.bootId(first)).as("no fencing").contains(boot);
    assertAlertsRun();
  }

  @Test
  @Order(3)
  void applyStartsAStoppedClusterWithoutAskingForAPassword() throws Exception {
    succeeds("stop");

    LabCluster.Result applied = CLUSTER.withoutSecrets("apply", "--yes");

    LabCluster.log(applied.output());
    assertThat(applied.status()).isZero();
    application.assertHealthyAndComplete();
    assertAlertsRun();
  }

  @Test
  @Order(4)
  void aLoginToTheStandbyRecoversTheSpec(@TempDir Path directory) throws Exception {
    ClusterSpec lost = SpecReader.parse(CLUSTER.spec().toString());
    NodeSpec standby =
        lost.firstNode().name().equals(CLUSTER.client().servingHost())
            ? lost.secondNode()
            : lost.firstNode();
    Path file = directory.resolve("cluster.json");
    LabCluster laptop = CLUSTER.cluster();

    LabCluster.Result recovered =
        laptop.futagoWith(
            Map.of(),
            "recover-spec",
            "root@" + standby.address(),
            "--identity",
            standby.ssh().identity().orElseThrow(),
            "--accept-host-keys",
            "--out",
            file.toString());

    assertThat(recovered.status()).as(recovered.output()).isZero();
    assertThat(SpecFields.of(SpecReader.read(file))).isEqualTo(SpecFields.of(lost));
    assertThat(SpecReader.read(file).alerts().channels().getFirst().id())
        .isEqualTo(lost.alerts().channels().getFirst().id());
    // The check logs in to all three hosts, and uses the secrets that the nodes have.
    LabCluster.Result check = laptop.futagoWith(Map.of(), "check", file.toString());
    assertThat(check.status()).as(check.output()).isZero();
  }

  /// The boot from a snapshot is an outage, and its alerts must not count against the stop.
  private void awaitBootAlerts() throws Exception {
    String isSettled =
        """
        cd /run/futago-alert && [ -s problems ] && [ -z "$(ls outbox)" ] &&
        ! grep -Eq '^(database|node|cluster):[^[:space:]]+[[:space:]](pending|open|recovering)' problems
        """;
    for (String node : CLUSTER.nodes()) {
      await(
          node + " has sent the alerts of its boot",
          RunningApplication.RECOVERY_TIMEOUT,
          () -> machines.tryRun(node, isSettled).isPresent());
    }
  }

  /// Leaves out the last MiB, where DRBD keeps its metadata.
  private String digestOfDisk(String node) throws Exception {
    return machines.run(
        node,
        "bash -o pipefail -c 'dd if=/dev/mapper/data bs=1M count=%d iflag=direct status=none | md5sum'"
            .formatted(CLUSTER.diskMiB(node) - 1));
  }

  private List<Optional<String>> bootIds() throws Exception {
    return List.of(
        machines.bootId(CLUSTER.nodes().getFirst()), machines.bootId(CLUSTER.nodes().getLast()));
  }

  private void assertAlertsRun() throws Exception {
    for (String node : CLUSTER.nodes()) {
      machines.run(node, "systemctl is-active futago-alert");
    }
  }

  private static String succeeds(String command, String... options) throws Exception {
    String output = CLUSTER.succeeds(command, options);
    LabCluster.log(output);
    return output;
  }
}
