package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Tests the loss of either network, and the isolation of the active node. The database must never
/// run on both nodes, and no row may be lost. [PartitionLabTest] cuts both networks.
class BothLinksLabTest extends DoubleFailure {
  private static final Duration OBSERVATION_TIME = Duration.ofSeconds(90);

  @RegisterExtension static final LabFixture LAB = new LabFixture(ClusterKind.WITNESSED);

  BothLinksLabTest() {
    super(LAB);
  }

  @Test
  @Order(1)
  void eitherNetworkCanFail() throws Exception {
    for (boolean first : List.of(true, false)) {
      String active = inspector.active();
      List<String> booted = boots();
      try (ClientRun client = startWriting(5)) {
        cluster.lab().links().partition(first, !first);
        watch(client, Instant.now());
        cluster.lab().links().partition(false, false);
        Instant mended = Instant.now();
        assertThat(inspector.active()).isEqualTo(active);
        assertThat(boots()).isEqualTo(booted);
        String cut = first ? "the first network cut" : "the second network cut";
        assertHealthyWithAllRows(cut, client, mended);
      }
    }
  }

  /// Isolates the active node from its peer and the witness, but not from clients. It must not
  /// acknowledge unreplicated writes. The peer fails over or, if the witness has already voted
  /// against it, waits for the isolated node to return.
  @Test
  @Order(2)
  void anIsolatedActiveNodeStopsServing() throws Exception {
    String active = inspector.active();
    List<String> booted = boots();
    try (ClientRun client = startWriting(5)) {
      Instant cut = Instant.now();
      cluster.runOrFail(
          active,
          PacketDrops.begin(
              "src_ip 192.168.137.9",
              "src_ip 192.168.137.101",
              "src_ip 192.168.137.102",
              "src_ip 10.77.0.101",
              "src_ip 10.77.0.102"));
      await("it ended", LONG, () -> isActiveOnAtMostOneNode() && !boots().equals(booted));
      awaitRecovery("the active node hears nobody", client, cut.plusSeconds(5));
    }
  }

  /// Asserts that at most one node is primary and that the client can write.
  private void watch(ClientRun client, Instant since) throws Exception {
    Instant end = Instant.now().plus(OBSERVATION_TIME);
    while (Instant.now().isBefore(end)) {
      isActiveOnAtMostOneNode();
      TimeUnit.SECONDS.sleep(1);
    }
    assertThat(client.servedSince(since.plusSeconds(5))).as("served while cut").isPresent();
  }

  /// Returns each node's kernel boot ID. A node that is powered off has none.
  private List<String> boots() throws Exception {
    return List.of(boot("alice"), boot("bob"));
  }

  private String boot(String node) throws Exception {
    return cluster.runIfUp(node, "cat /proc/sys/kernel/random/boot_id");
  }

  private boolean isActiveOnAtMostOneNode() throws Exception {
    String both = drbd("alice") + drbd("bob");
    assertThat(both.split("ro:Primary/", -1)).as(both).hasSizeLessThanOrEqualTo(2);
    return true;
  }
}
