package futago.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import futago.spec.EachStack;
import futago.spec.PlatformName;
import java.util.Random;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;

/// Crashes Futago during cluster actions.
///
/// Commands that have started must finish on their own and remove any move constraint. A new Futago
/// process must be able to read the cluster immediately, must not be blocked by a lock, and must
/// repeat the action or find it done.
class KilledActionsTest {
  /// A seeded sample of one crash point in 16.
  @Tag("slow")
  @ParameterizedTest
  @EachStack
  @Timeout(240)
  void atSomeMoments(PlatformName platform) throws Exception {
    var random = new Random(20140227);
    assertThat(killed(platform, _ -> random.nextInt(16) == 0)).isPositive();
  }

  @Tag("exhaustive")
  @ParameterizedTest
  @EachStack
  @Timeout(1800)
  void atEveryMoment(PlatformName platform) throws Exception {
    int died = killed(platform, _ -> true);
    System.out.printf("%s: killed at %d moments of actions%n", platform.id(), died);
    assertThat(died).isGreaterThan(100);
  }

  /// @param wanted selects among the crash points of an uninterrupted action
  /// @return the number of crashes
  private static int killed(PlatformName platform, Predicate<SimulatedCrash.Moment> wanted)
      throws Exception {
    try (var cluster = new SimulatedCluster(platform)) {
      cluster.apply();
      var crashes = new CrashSeries(cluster);
      int died = 0;
      for (TestedAction acted : TestedAction.values()) {
        died += crashes.in(new CrashableAction(cluster, acted), wanted);
      }
      cluster.everythingIsModelled();
      return died;
    }
  }
}
