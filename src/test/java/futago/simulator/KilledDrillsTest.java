package futago.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import futago.operation.drill.Drill;
import futago.spec.EachStack;
import futago.spec.PlatformName;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;

/// Crashes Futago during drills and checks that the cluster recovers without it.
///
/// A timer on the node restores a blocked link, the operator powers nodes back on, and the cluster
/// and a cleanup fix the rest. The test client's table can then be dropped, and the next drill
/// finds a healthy cluster.
class KilledDrillsTest {
  /// Crash points in moves and locking, which {@link KilledActionsTest} already covers.
  private static final List<String> ELSEWHERE = List.of("futago.lock", "crm", "CHECKPOINT");

  /// A seeded sample of one crash point in 48.
  @Tag("slow")
  @ParameterizedTest
  @EachStack
  @Timeout(600)
  void atSomeMoments(PlatformName platform) throws Exception {
    var random = new Random(20140227);
    int died = killed(platform, _ -> random.nextInt(48) == 0);
    System.out.printf("%s: killed at %d moments of drills%n", platform.id(), died);
    assertThat(died).isPositive();
  }

  @Tag("exhaustive")
  @ParameterizedTest
  @EachStack
  @Timeout(3600)
  void atEveryMoment(PlatformName platform) throws Exception {
    int died = killed(platform, _ -> true);
    System.out.printf("%s: killed at %d moments of drills%n", platform.id(), died);
    assertThat(died).isGreaterThan(80);
  }

  /// @param wanted selects among the crash points of an uninterrupted drill
  /// @return the number of crashes
  private static int killed(PlatformName platform, Predicate<SimulatedCrash.Moment> wanted)
      throws Exception {
    Predicate<SimulatedCrash.Moment> here =
        moment -> ELSEWHERE.stream().noneMatch(moment.line()::contains);
    try (var cluster = new SimulatedCluster(platform)) {
      cluster.apply();
      var crashes = new CrashSeries(cluster);
      int died = 0;
      for (Drill drill : Drill.suiting(cluster.simulation.spec())) {
        died += crashes.in(new CrashableDrill(cluster, drill), here.and(wanted));
      }
      cluster.everythingIsModelled();
      return died;
    }
  }
}
