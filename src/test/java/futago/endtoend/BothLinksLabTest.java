package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// Tests the loss of either network, and the isolation of the active node. The database must never
/// run on both nodes, and no row may be lost. [PartitionLabTest] cuts both networks.
class BothLinksLabTest extends DoubleFailure {
  private static final Duration WATCHED = Duration.ofSeconds(90);
  private static List<LabProtection> before;

  @BeforeAll
  static void theClusterIsProtected() throws Exception {
    before = cluster.protection();
    if (before.isEmpty()) {
      cluster.protect(List.of(LabProtection.NETWORK, LabProtection.SWITCHES));
      succeeds("apply");
      looks.awaitWhole(LONG);
    }
  }

  @AfterAll
  static void asItWas() throws Exception {
    if (before.isEmpty() && !StopAtFirstFailure.happened(BothLinksLabTest.class)) {
      cluster.protect(before);
      succeeds("apply");
      looks.awaitWhole(LONG);
    }
  }

  @Test
  @Order(1)
  void oneNetworkIsEnough() throws Exception {
    assumeTrue(cluster.protection().contains(LabProtection.NETWORK));
    for (boolean first : List.of(true, false)) {
      String active = looks.active();
      List<String> booted = boots();
      try (ClientRun client = writing(5)) {
        cluster.lab().links().partition(first, !first);
        watch(client, Instant.now());
        cluster.lab().links().partition(false, false);
        Instant mended = Instant.now();
        assertThat(looks.active()).isEqualTo(active);
        assertThat(boots()).isEqualTo(booted);
        String cut = first ? "the first network cut" : "the second network cut";
        wholeWithEveryRow(cut, client, mended);
      }
    }
  }

  /// Isolates the active node from its peer and the witness, but not from clients. It must not
  /// acknowledge unreplicated writes. The peer fails over or, if the witness has already voted
  /// against it, waits for the isolated node to return.
  @Test
  @Order(2)
  void theActiveNodeHearsNobodyAndEnds() throws Exception {
    assumeTrue(cluster.protection().contains(LabProtection.WITNESS));
    String active = looks.active();
    List<String> booted = boots();
    try (ClientRun client = writing(5)) {
      Instant cut = Instant.now();
      cluster.mustOn(
          active,
          Drops.begin(
              "src_ip 192.168.137.9",
              "src_ip 192.168.137.101",
              "src_ip 192.168.137.102",
              "src_ip 10.77.0.101",
              "src_ip 10.77.0.102"));
      await("it ended", LONG, () -> neverTwice() && !boots().equals(booted));
      servedAndWhole("the active node hears nobody", client, cut.plusSeconds(5));
    }
  }

  /// Asserts that at most one node is primary and that the client can write.
  private static void watch(ClientRun client, Instant since) throws Exception {
    Instant end = Instant.now().plus(WATCHED);
    while (Instant.now().isBefore(end)) {
      neverTwice();
      TimeUnit.SECONDS.sleep(1);
    }
    assertThat(client.servedSince(since.plusSeconds(5))).as("served while cut").isPresent();
  }

  /// Returns each node's kernel boot ID. A node that is powered off has none.
  private static List<String> boots() throws Exception {
    return List.of(boot("alice"), boot("bob"));
  }

  private static String boot(String node) throws Exception {
    return cluster.ifUp(node, "cat /proc/sys/kernel/random/boot_id");
  }

  private static boolean neverTwice() throws Exception {
    String both = drbd("alice") + drbd("bob");
    assertThat(both.split("ro:Primary/", -1)).as(both).hasSizeLessThanOrEqualTo(2);
    return true;
  }
}
