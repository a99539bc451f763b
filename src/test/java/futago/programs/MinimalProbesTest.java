package futago.programs;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Facts;
import futago.command.Probe;
import futago.stage.StageFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A build's probes run before anything is installed. On a minimal Debian 13, each gives an answer
/// that does not rest on a missing program.
@Tag("programs")
@Timeout(600)
class MinimalProbesTest {
  private static final String RECORD_MISSING =
      "command_not_found_handle() { echo \"$1\" >>/not-found; return 127; }\n";

  /// It needs the package repositories, and is inconclusive without them.
  private static final String NEEDS_NETWORK = "rehearsal-packages";

  private final Map<String, String> outputs = new HashMap<>();
  private final Set<String> notFound = new TreeSet<>();

  @TempDir private Path directory;

  @Test
  void onANode() throws Exception {
    try (var host = MinimalHost.in(directory.resolve("node"))) {
      String loop = attachBlankDisk(host);
      try {
        ask(RecommendedPlan.ofNode(), host);
      } finally {
        host.run("losetup", "--detach", loop);
      }
    }

    assertThat(outputs)
        .containsEntry("disk:/dev/sdb", "blank")
        .containsEntry("file-system", "none");
    // Without DRBD's tools no resource uses the port, so that probe goes on to test it.
    assertThat(notFound).isSubsetOf("link-port calls drbdsetup");
  }

  @Test
  void onTheThirdMachine() throws Exception {
    try (var host = MinimalHost.in(directory.resolve("third"))) {
      // The running SSH server would have created it.
      Files.createDirectories(host.file("/run/sshd"));
      ask(RecommendedPlan.ofThirdMachine(), host);
    }

    assertThat(outputs).isNotEmpty();
    assertThat(notFound).isEmpty();
  }

  /// Makes a new loop device the host's `/dev/sdb`, and returns its name.
  private static String attachBlankDisk(MinimalHost host) throws Exception {
    Facts.Answer attached =
        host.run(
            "sh",
            "-ec",
            """
            mknod /dev/loop-control c 10 237
            for minor in $(seq 0 63); do mknod "/dev/loop$minor" b 7 "$minor"; done
            truncate -s 256M /disk
            loop=$(losetup --find --show /disk)
            ln -s "$loop" /dev/sdb
            echo "$loop"
            """);
    assertThat(attached.status()).as(attached.error()).isZero();
    return attached.output();
  }

  private void ask(RecommendedPlan build, MinimalHost host) throws Exception {
    // Only Debian's SSH server brings these.
    assertThat(host.run("sh", "-c", "rm $(dpkg -L procps | grep bin/)").status()).isZero();
    replaceRunningSystemd(host);
    List<Probe> probes =
        build.plan().steps().stream()
            .flatMap(step -> build.probes(step).stream())
            .filter(probe -> !probe.name().equals(NEEDS_NETWORK))
            .distinct()
            .toList();
    for (Probe probe : probes) {
      Path record = Files.writeString(host.file("/not-found"), "");
      Facts.Answer answer = host.run("bash", "-c", RECORD_MISSING + probe.script());

      assertThat(new Facts("host", Map.of(probe.name(), answer)).isAnswered(probe))
          .as("%s: %s", probe.name(), answer)
          .isTrue();
      outputs.put(probe.name(), answer.output());
      Files.readAllLines(record).forEach(each -> notFound.add(probe.name() + " calls " + each));
    }
  }

  /// The host is not booted. The real `systemctl` still answers from the unit files.
  private static void replaceRunningSystemd(MinimalHost host) throws IOException {
    StageFixture.program(
        host.file("/usr/local/sbin"),
        "systemctl",
        """
        case $* in *is-active*) ;; *) exec /usr/bin/systemctl "$@" ;; esac
        case $* in *--quiet*) exit 3 ;; esac
        shift
        for unit; do echo inactive; done
        exit 3
        """);
  }
}
