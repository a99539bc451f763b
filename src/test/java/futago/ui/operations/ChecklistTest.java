package futago.ui.operations;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.ClusterStatus;
import futago.cluster.reading.CapturedCluster;
import futago.cluster.reading.Situation;
import futago.practice.workshop.Protection;
import futago.practice.workshop.SimulatedPracticeHosts;
import futago.spec.ClusterSpec;
import futago.spec.PlatformName;
import futago.stage.alert.AlertExample;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The badges of the Operations page.
class ChecklistTest {

  private static Checklist of(ClusterSpec spec, ClusterStatus status) {
    return new Checklist(spec, Optional.of(status), Optional.empty());
  }

  @Test
  void whatIsNotConfiguredIsOff() {
    Checklist checklist = of(CapturedCluster.spec(), CapturedCluster.status("healthy"));

    assertThat(List.of(checklist.protection(), checklist.backups(), checklist.alerts()))
        .map(Check::badge)
        .containsOnly(Check.Badge.OFF);
    assertThat(checklist.updates().badge()).isEqualTo(Check.Badge.UNCHECKED);
  }

  @ParameterizedTest
  @CsvSource({"both, OK", "witness-gone, ATTENTION", "two-nodes, OFF"})
  void theThirdMachineIsOkOnlyWhileItVotes(String votes, Check.Badge badge) throws Exception {
    Checklist checklist =
        of(OperationsPages.specWithWitness(), OperationsPages.statusWithWitness(votes));

    assertThat(checklist.witness().badge()).isEqualTo(badge);
  }

  @Test
  void nothingIsOkWhileNoNodeAnswers() throws Exception {
    var checklist =
        new Checklist(
            AlertExample.spec(AlertExample.MAIL_AND_SLACK), Optional.empty(), Optional.empty());

    assertThat(List.of(checklist.alerts(), checklist.disk())).containsOnly(Check.WAITING);
  }

  @Test
  void fencingInTheSettingsAloneIsNoProtection() {
    ClusterSpec spec =
        Protection.only(
            SimulatedPracticeHosts.equippedExample(PlatformName.DEBIAN_COROSYNC),
            Set.of(Protection.FENCING));
    ClusterStatus enabled =
        Situation.of(
                List.of(
                    "pacemaker-2.1.5 healthy",
                    "both: stonith-enabled=\"false\" -> stonith-enabled=\"true\""))
            .status();

    assertThat(of(spec, CapturedCluster.status("healthy")).protection().badge())
        .isEqualTo(Check.Badge.OFF);
    assertThat(of(spec, enabled).protection().badge())
        .as("without fence device resources")
        .isEqualTo(Check.Badge.OFF);
  }

  @ParameterizedTest
  @CsvSource({"2000000, OK", "200000, ATTENTION", "100, CRITICAL"})
  void theDiskIsRedOnlyWhenItIsFull(long freeBlocks, Check.Badge badge) {
    ClusterStatus status =
        Situation.of(
                List.of(
                    "pacemaker-2.1.5 healthy",
                    "alice: data-disk = space 4096 2621440 " + freeBlocks))
            .status();

    assertThat(of(CapturedCluster.spec(), status).disk().badge()).isEqualTo(badge);
  }
}
