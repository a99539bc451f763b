package futago.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import futago.simulator.SimulatedCluster;
import futago.simulator.Simulation;
import futago.spec.EachStack;
import futago.spec.PlatformName;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/// Crashes Futago at successive points of a cluster build and reruns it each time. The result must
/// match an uninterrupted run.
@Timeout(2400)
class KilledAnywhereTest {
  /// These functions are defined on standard input. If a crash cuts it off, they are unknown.
  private static final String FUNCTION_FROM_INPUT =
      "\\w+: futago_(restore|aside|unblock|write_batch) .*";

  @TempDir private Path directory;

  /// Crashes at a random sample of the points, with a fixed seed.
  @Tag("slow")
  @ParameterizedTest
  @EachStack
  void atSomeMoments(PlatformName platform) throws Exception {
    var random = new Random(20140227);
    var passed = new HashSet<Moment>();
    Undisturbed undisturbed = Undisturbed.on(platform, directory);
    int died =
        lifeAfterLife(
            platform, undisturbed, moment -> passed.add(moment) && random.nextInt(8) == 0);
    assertThat(died).isGreaterThan(10);
  }

  /// Crashes at every point. Earlier crashes affect which points a run reaches, so the test repeats
  /// on fresh nodes until it finds no new point.
  @Tag("exhaustive")
  @ParameterizedTest
  @EachStack
  void atEveryMoment(PlatformName platform) throws Exception {
    Undisturbed undisturbed = Undisturbed.on(platform, directory);
    var died = new HashSet<Moment>();
    int before;
    int worlds = 0;
    do {
      before = died.size();
      lifeAfterLife(platform, undisturbed, died::add);
      worlds++;
    } while (died.size() > before);
    var left = new TreeSet<String>();
    undisturbed.moments().stream()
        .filter(moment -> !died.contains(moment))
        .forEach(moment -> left.add(moment.toString()));
    System.out.printf(
        "%s: killed at %d moments, on %d pairs of nodes; an undisturbed run has %d%n",
        platform.id(), died.size(), worlds, undisturbed.moments().size());
    assertThat(left).isEmpty();
  }

  /// Builds a cluster on fresh nodes, crashing and rerunning at each chosen point.
  ///
  /// @return the number of crashes
  private int lifeAfterLife(
      PlatformName platform, Undisturbed undisturbed, Predicate<Moment> chooses) throws Exception {
    try (var cluster = new SimulatedCluster(platform)) {
      Simulation simulation = cluster.simulation;
      int deaths = -1;
      Optional<Moment> death;
      do {
        death = Life.live(simulation, directory, chooses).death();
        deaths++;
      } while (death.isPresent());
      assertThat(simulation.unknownCommands())
          .filteredOn(command -> !command.matches(FUNCTION_FROM_INPUT))
          .isEmpty();
      assertThat(PairState.of(simulation).differencesFrom(undisturbed.state())).isEmpty();
      assertThat(simulation.spec().nodes())
          .extracting(node -> MachineState.membershipKey(simulation.machine(node.name())))
          .containsOnly(MachineState.membershipKey(simulation.machine("alice")));
      return deaths;
    }
  }
}
