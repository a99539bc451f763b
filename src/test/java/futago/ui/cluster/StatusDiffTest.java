package futago.ui.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.ClusterStatus;
import futago.cluster.reading.CapturedCluster;
import futago.text.Texts;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatusDiffTest {
  private static final Instant NOW = Instant.parse("2026-11-23T05:51:10Z");

  private static List<String> between(ClusterStatus before, ClusterStatus now) {
    Texts texts = Texts.in(Locale.ENGLISH);
    var changes = new StatusDiff();
    changes.next(before, NOW);
    return changes.next(now, NOW).stream()
        .map(happening -> texts.format(happening.what()))
        .toList();
  }

  private static List<String> between(String before, String now) {
    return between(CapturedCluster.status(before), CapturedCluster.status(now));
  }

  @Test
  void aMove() {
    assertThat(between("healthy", "moving-demoted"))
        .containsExactly(
            "DRBD demoted on alice",
            "filesystem stopped on alice",
            "192.168.137.201 stopped on alice",
            "pgsql stopped on alice");
    assertThat(between("moving-demoted", "moved-constraints-left"))
        .containsExactly(
            "DRBD promoted on bob",
            "filesystem started on bob",
            "192.168.137.201 is on bob",
            "pgsql started on bob");
    assertThat(between("healthy", "healthy")).isEmpty();
  }

  @Test
  void aNodeLeaves() {
    assertThat(between("healthy", "offline-bob"))
        .containsExactly("DRBD not connected", "bob has left the cluster");
    assertThat(between("offline-bob", "healthy"))
        .containsExactly("DRBD connected", "bob is online");
  }

  @ParameterizedTest
  @CsvSource({
    "drbd-disconnected-standby-node, drbd-syncing, DRBD resync started",
    "drbd-syncing, moved-constraints-left, DRBD resync completed",
    "healthy, failed-monitor, PostgreSQL failed on alice.",
    "failed-monitor, healthy, Failures cleaned up",
    "healthy, split-brain-detected, DRBD: split brain"
  })
  void amongOthers(String before, String now, String said) {
    assertThat(between(before, now)).contains(said);
  }

  @Test
  void aNodeDiesAndComesBack() {
    ClusterStatus dead = new CapturedCluster("offline-bob").dies("bob").status();

    assertThat(between(CapturedCluster.status("healthy"), dead))
        .containsExactly("bob is not responding", "DRBD not connected", "bob has left the cluster");
    assertThat(between(dead, CapturedCluster.status("healthy")))
        .containsExactly("bob is responding again", "DRBD connected", "bob is online");
  }
}
