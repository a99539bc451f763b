package futago.endtoend;

import static futago.endtoend.LabCluster.log;
import static org.assertj.core.api.Assertions.assertThat;

import futago.app.Futago;
import futago.spec.ExampleSpec;
import futago.spec.PlatformName;
import futago.spec.SpecWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Measures `check` and `status` over SSH against a running cluster of two hosts in namespaces.
/// `check` runs the same probes as an `apply` that has nothing to do.
@Tag("benchmark")
class InspectionBenchmark {
  private static final int RUNS = 7;

  @TempDir private Path home;

  @Test
  void durationOfCheckAndStatus() throws Exception {
    try (var hosts = new TwoHosts()) {
      var cluster = new futago.endtoend.Futago(hosts);
      cluster.build();
      cluster.awaitHealthy();
      hosts.openToSsh(home);
      Path spec = home.resolve("cluster.json");
      Files.writeString(
          spec, SpecWriter.write(ExampleSpec.of(Optional.of(PlatformName.DEBIAN_COROSYNC))));
      for (String look : List.of("check", "status")) {
        var times = new ArrayList<Long>();
        for (int run = 0; run < RUNS; run++) {
          times.add(millis(hosts, look, spec.toString()));
        }
        times.sort(null);
        log(
            "%s: %d ms (%d to %d)"
                .formatted(look, times.get(RUNS / 2), times.getFirst(), times.getLast()));
      }
    }
  }

  private long millis(TwoHosts hosts, String... words) throws Exception {
    var command =
        new ArrayList<>(
            List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-Duser.home=" + home));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Futago.class.getName()));
    command.addAll(List.of(words));
    command.add("--accept-host-keys");
    long start = System.nanoTime();
    Process process =
        new ProcessBuilder(hosts.network().inNetwork(command)).redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(said).isIn(0, 3);
    assertThat(said).contains("alice");
    return (System.nanoTime() - start) / 1_000_000;
  }
}
