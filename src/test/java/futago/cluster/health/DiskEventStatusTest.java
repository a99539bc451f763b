package futago.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.ClusterStatus;
import futago.cluster.reading.Situation;
import futago.text.Texts;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What `status` makes of the disk events that `futago-health` reports.
class DiskEventStatusTest {
  private static final String CONFLICT = "warning\trollback-conflict\tnow\tbob\t?";
  private static final String DISCARDED = "event\trolled-back\t1800000000\tbob\t1799996400\t";

  private static ClusterStatus status(String state, String ofAlice, String ofBob) {
    String report = "%s: health = uptime 9\tstate ok %s ok\tchecked 9\n%s\nnow 9";
    return Situation.of(
            List.of(
                "pacemaker-2.1.5 " + state,
                report.formatted("alice", true, ofAlice),
                report.formatted("bob", false, ofBob)))
        .status();
  }

  private static String text(ClusterStatus status) {
    return String.join(
        "\n", new StatusText(Texts.in(Locale.ENGLISH)::format, ZoneOffset.UTC).lines(status));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "drbd-disconnected-both",
        "replication-cut",
        "split-brain-detected",
        "standby-bob"
      })
  void aConflictLeadsAndAsksForARepair(String state) {
    ClusterStatus status = status(state, CONFLICT, CONFLICT);
    ClusterHealth health = ClusterHealth.of(status);

    assertThat(status.hasRollbackConflict()).isTrue();
    assertThat(status.oldData()).isEmpty();
    assertThat(health.overall()).isEqualTo(OverallHealth.SPLIT_BRAIN);
    assertThat(health.headline().summary().remedy().key()).startsWith("health.rollback.conflict");
    assertThat(text(status))
        .containsOnlyOnce("bob has gone back in time")
        .doesNotContain("futago reconnect", "each node has written");
  }

  @Test
  void neitherAnOrdinarySplitBrainNorARepairInProgressIsAConflict() {
    assertThat(status("split-brain-detected", "", "").hasRollbackConflict()).isFalse();
    assertThat(status("drbd-syncing", CONFLICT, "").splitBrain()).isFalse();
  }

  @Test
  void aRollbackExplainsOnlyItsOwnResynchronization() {
    assertThat(text(status("drbd-syncing", "", DISCARDED + "pending"))).contains("entire disk");
    assertThat(text(status("drbd-syncing", "", DISCARDED + "resynchronized")))
        .doesNotContain("entire disk");
  }

  @Test
  void aThawIsMentionedOnAHealthyCluster() {
    ClusterStatus status = status("healthy", "event\tthawed\t1800000000\talice\t/, /data", "");

    assertThat(ClusterHealth.of(status).overall()).isEqualTo(OverallHealth.GOOD);
    assertThat(text(status)).contains("thawed /, /data on alice at 2027-01-15 08:00");
  }

  @Test
  void theClusterIsHealthyAsSoonAsBothDisksAreUpToDate() {
    ClusterStatus status = status("healthy", "", DISCARDED + "pending");

    assertThat(ClusterHealth.of(status).overall()).isEqualTo(OverallHealth.GOOD);
    assertThat(text(status)).contains("bob went back in time to 2027-01-15 07:00");
  }

  @ParameterizedTest
  @ValueSource(strings = {"older", "silent", "unprotected", "stopped"})
  void everyOtherWarningIsAFinding(String code) {
    ClusterStatus status = status("healthy", "warning\trollback-" + code + "\ttoday\tbob\t?", "");

    assertThat(ClusterHealth.of(status).findings())
        .map(finding -> finding.what().key())
        .containsExactly("health.rollback." + code);
  }
}
