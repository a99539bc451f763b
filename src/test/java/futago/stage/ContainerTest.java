package futago.stage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import futago.command.Facts;
import futago.command.Run;
import futago.operation.build.HostSurvey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContainerTest {
  @TempDir private Path root;

  @ParameterizedTest
  @CsvSource({
    "echo lxc, '', kthreadd, lxc",
    "echo systemd-nspawn, '', bash, systemd-nspawn",
    "echo none; exit 1, '', kthreadd, ''",
    "exit 127, .dockerenv, bash, docker",
    "exit 127, run/.containerenv, bash, podman",
    // A virtual machine that was made from a Docker image.
    "echo docker, .dockerenv, kthreadd, ''"
  })
  void theKindIsDetected(String systemd, String marker, String secondProcess, String kind)
      throws Exception {
    StageFixture.program(root, "systemd-detect-virt", systemd);
    Files.createDirectories(root.resolve("run"));
    Files.writeString(
        Files.createDirectories(root.resolve("proc/2")).resolve("comm"), secondProcess + "\n");
    if (!marker.isEmpty()) {
      Files.createFile(root.resolve(marker));
    }
    String script = CommonProbes.shell("container", Map.of()).replace(" /", " " + root + "/");

    assertThat(StageFixture.run("sh", root, Run.script(script)).output().strip()).isEqualTo(kind);
  }

  @Test
  void noPlanIsMadeForAContainer() {
    var answers =
        Map.of(
            "is-root", new Facts.Answer(0, ""),
            "container", new Facts.Answer(0, "lxc"),
            "cib-resources", new Facts.Answer(0, "."));
    var survey =
        new HostSurvey(
            StageFixture.input().spec(),
            Map.of("alice", new Facts("alice", answers), "bob", new Facts("bob", answers)));

    assertThatThrownBy(survey::platform)
        .isInstanceOfSatisfying(
            HostSurvey.UnsupportedHostException.class,
            e -> assertThat(e.userMessage().key()).isEqualTo("host.container"));
  }
}
