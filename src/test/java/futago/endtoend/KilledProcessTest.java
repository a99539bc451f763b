package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.app.Futago;
import futago.resilience.PairState;
import futago.simulator.Simulation;
import futago.spec.PlatformName;
import futago.spec.SpecWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Repeatedly kills a `futago` process that is building a cluster on simulated nodes.
/// `LabGuardTest` does the same on real nodes.
@Tag("exhaustive")
@Timeout(400)
class KilledProcessTest {
  private static final double SPEED = 60;

  /// The speedup for the lab's measured timeline. Most of that time is spent in programs that
  /// finish instantly in the simulator.
  private static final double BUILD_SPEED = 600;

  @TempDir private Path directory;

  @Test
  void applyResumesAfterThreeKills() throws Exception {
    killAndResume(2);
  }

  @Test
  void applyResumesAfterTwelveKills() throws Exception {
    killAndResume(12);
  }

  private void killAndResume(int times) throws Exception {
    long seed = Long.getLong("futago.seed", new Random().nextLong());
    System.out.println("-Dfutago.seed=" + seed);
    try (Simulation undisturbed = Simulation.start(PlatformName.DEBIAN_COROSYNC, SPEED);
        Simulation simulation = Simulation.start(PlatformName.DEBIAN_COROSYNC, SPEED)) {
      assertThat(apply(undisturbed, List.of(), "undisturbed")).isZero();

      List<KillSchedule.Kill> kills = KillSchedule.draw(new Random(seed), times);
      int killed = apply(simulation, kills, "killed");

      assertThat(killed).as(kills.toString()).isPositive();
      assertThat(simulation.unknownCommands()).isEmpty();
      assertThat(PairState.of(simulation).differencesFrom(PairState.of(undisturbed)))
          .as("killed at " + kills)
          .isEmpty();
    }
  }

  private int apply(Simulation simulation, List<KillSchedule.Kill> kills, String name)
      throws Exception {
    Path home = Files.createDirectories(directory.resolve(name));
    Path spec = home.resolve("cluster.json");
    Files.writeString(spec, SpecWriter.write(simulation.spec()));
    var way =
        new FutagoRun.Launch(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx256m",
                "-Duser.home=" + home,
                "-cp",
                System.getProperty("java.class.path"),
                Futago.class.getName()),
            Map.of(
                "FUTAGO_SSH_PASSWORD",
                new String(simulation.password().reveal(), StandardCharsets.US_ASCII),
                "FUTAGO_POSTGRES_PASSWORD",
                LabCluster.PASSWORD,
                "FUTAGO_KNOWN_HOSTS",
                home.resolve("known_hosts").toString()),
            home.resolve("state"),
            simulation.spec().name());
    return KillSchedule.survive(
        kills,
        way,
        List.of("apply", spec.toString(), "--accept-host-keys"),
        BUILD_SPEED,
        Duration.ofMinutes(3));
  }
}
