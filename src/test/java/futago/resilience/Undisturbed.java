package futago.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import futago.simulator.SimulatedCluster;
import futago.spec.PlatformName;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;

/// The baseline result of an uninterrupted run on fresh nodes. It is computed once per platform,
/// and the fault tests compare their results with it.
///
/// @param state the nodes' final state
/// @param moments the possible crash points of the run
record Undisturbed(PairState state, Set<Moment> moments) {
  private static final Map<PlatformName, Undisturbed> KNOWN = new EnumMap<>(PlatformName.class);

  /// @param journals the directory for the run's journal
  static Undisturbed on(PlatformName platform, Path journals) throws Exception {
    synchronized (KNOWN) {
      if (!KNOWN.containsKey(platform)) {
        try (var cluster = new SimulatedCluster(platform)) {
          Life life = Life.live(cluster.simulation, journals, _ -> false);
          assertThat(life.death()).isEmpty();
          KNOWN.put(platform, new Undisturbed(PairState.of(cluster.simulation), life.moments()));
        }
      }
      return KNOWN.get(platform);
    }
  }
}
