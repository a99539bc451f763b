package futago.stage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import futago.command.Facts;
import futago.operation.build.HostSurvey;
import futago.operation.build.HostSurvey.UnsupportedHostException;
import futago.platform.DrbdSeries;
import futago.platform.DrbdTools;
import futago.platform.SystemAutomation;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests how the hosts' DRBD versions determine the platform of the plan.
class HostSurveyTest {
  private static final String DEBIAN_12 = "ID=debian\nVERSION_ID=\"12\"\nPRETTY_NAME=\"Debian 12\"";
  private static final String EIGHT = "version: 8.4.11 (api:1/proto:86-101)\nsrcversion: F73C6\n";
  private static final String NINE = "version: 9.2.14 (api:2/proto:118-123)\nGIT-hash: a1e7\n";

  private static HostSurvey survey(String alice, String bob) {
    return new HostSurvey(
        StageFixture.input().spec(),
        Map.of("alice", facts("alice", alice), "bob", facts("bob", bob)));
  }

  private static Facts facts(String node, String drbd) {
    return new Facts(
        node,
        Map.of(
            "is-root", new Facts.Answer(0, ""),
            "os-release", new Facts.Answer(0, DEBIAN_12),
            "machine", new Facts.Answer(0, "x86_64"),
            "memory-total", new Facts.Answer(0, ""),
            "full-names", new Facts.Answer(0, ""),
            "applied-spec", new Facts.Answer(0, "end"),
            "busy", new Facts.Answer(node.equals("bob") ? 0 : 1, ""),
            "drbd-module", new Facts.Answer(drbd.isEmpty() ? 1 : 0, drbd)));
  }

  @ParameterizedTest
  @CsvSource(
      nullValues = "-",
      value = {
        "8.4.11, 8.4.11, EIGHT",
        "-, -, EIGHT",
        "9.2.14, 9.3.3, NINE",
        "9.1.23, 9.1.23, NINE"
      })
  void theNodesDrbdIsTakenAsItIs(String alice, String bob, DrbdSeries expected) throws Exception {
    DrbdTools drbd = survey(text(alice), text(bob)).platform().drbd();

    assertThat(drbd.series()).isEqualTo(expected);
    assertThat(drbd.packages()).containsExactly("drbd-utils");
    assertThat(drbd.fencePeer()).isEqualTo(expected.handler("/usr/lib/drbd/crm-fence-peer"));
  }

  private static String text(String version) {
    return version == null ? "" : version;
  }

  /// One of the two hosts is a cloud image.
  @Test
  void aDebianThatUpgradesItselfIsKeptFromTheClusterLikeUbuntu() throws Exception {
    assertThat(survey(EIGHT, EIGHT).platform().systemAutomation()).isEqualTo(SystemAutomation.BUSY);
  }

  @Test
  void theModuleThatRunsCounts() throws Exception {
    assertThat(survey(EIGHT, EIGHT).platform().drbd().series()).isEqualTo(DrbdSeries.EIGHT);
    assertThat(survey(NINE, "9.2.14").platform().drbd().series()).isEqualTo(DrbdSeries.NINE);
  }

  @Test
  void twoSeriesDoNotTalk() {
    assertThatThrownBy(() -> survey(NINE, EIGHT).platform())
        .isInstanceOfSatisfying(
            UnsupportedHostException.class,
            refused -> {
              assertThat(refused.userMessage().key()).isEqualTo("stage.survey.different-drbd");
              assertThat(refused.userMessage().arguments())
                  .containsExactly("alice", "9", "bob", "8.4");
            });
  }
}
