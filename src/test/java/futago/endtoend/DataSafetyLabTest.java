package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Planned work on real machines that must cost neither data nor a long outage.
@Tag("upkeep")
@ExtendWith(StopAtFirstFailure.class)
class DataSafetyLabTest {
  /// Only the start needs this program. With a broken `postgres`, the move would be refused.
  private static final String PG_CTL = "/usr/lib/postgresql/*/bin/pg_ctl";

  @RegisterExtension static final LabFixture FIXTURE = new LabFixture(ClusterKind.UNPROTECTED);

  private static UpkeepLab lab;
  private static LabCluster cluster;

  @BeforeAll
  static void startClient() throws Exception {
    lab = new UpkeepLab(FIXTURE);
    cluster = lab.cluster;
    lab.startClient();
  }

  @AfterAll
  static void stopClient() throws Exception {
    lab.close();
  }

  @Test
  void aStandbyThatWasBehindCatchesUpAfterOfflineGrowth() throws Exception {
    new OfflineGrowth(cluster).assertThatTheStandbyCatchesUp();
    lab.assertHealthyWithoutLoss();
  }

  @Test
  void equalDisksAreNotReportedAsDifferentAfterOfflineGrowth() throws Exception {
    new OfflineGrowth(cluster).assertThatEqualDisksStayEqual();
    lab.assertHealthyWithoutLoss();
  }

  @ParameterizedTest
  @ValueSource(strings = {"switchover", "standby"})
  void theDatabaseReturnsIfItCannotStartOnTheTarget(String command) throws Exception {
    String active = lab.inspector.active();
    String target = TwoHosts.peerOf(active);
    String[] options =
        command.equals("standby")
            ? new String[] {active, "--yes", "--wait", "2m"}
            : new String[] {"--yes", "--wait", "2m"};
    cluster.runOrFail(target, "chmod -x " + PG_CTL);
    Instant start = Instant.now();
    try {
      assertThat(lab.exitsWith(1, cluster.spec(), command, options))
          .contains("failed to start on " + target, "on its original node again");
    } finally {
      cluster.runOrFail(target, "chmod +x " + PG_CTL);
    }

    assertThat(lab.inspector.active()).isEqualTo(active);
    // The move itself times out after five minutes.
    assertThat(lab.outagesSince(start))
        .singleElement()
        .satisfies(outage -> assertThat(outage).isLessThan(Duration.ofMinutes(3)));
    cluster.succeeds("cleanup", "--yes");
    lab.assertHealthyWithoutLoss();
  }
}
