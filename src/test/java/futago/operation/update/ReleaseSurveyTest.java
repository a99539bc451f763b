package futago.operation.update;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Template;
import futago.spec.ExampleSpec;
import futago.spec.NodeSpec;
import futago.spec.PlatformName;
import futago.text.Message;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleaseSurveyTest {
  private static final NodeSpec NODE =
      ExampleSpec.template(PlatformName.DEBIAN_COROSYNC).nodes().getFirst();

  @Test
  void allObstaclesAreListedAtOnce() {
    ReleaseSurvey survey =
        ReleaseSurvey.parse(
            "bob",
            """
            architecture i386
            held nginx
            dropped class="nagios"
            interrupted
            packages 400
            needed postgresql-15-postgis-3
            space /usr 1800 900
            boot-full 20 90
            end
            """);

    assertThat(survey.obstacles())
        .map(finding -> finding.what().key().replaceFirst(".*\\.", ""))
        .containsExactlyInAnyOrder(
            "architecture", "held", "dropped", "interrupted", "removed", "space", "boot-small");
  }

  @Test
  void renamedLibrariesAndOtherRemovalsAreNoObstacle() {
    ReleaseSurvey survey =
        ReleaseSurvey.parse(
            "bob",
            """
            architecture amd64
            packages 400
            removed libpacemaker1
            removed libcorosync-common4
            removed neofetch
            download 310
            end
            """);

    assertThat(survey.obstacles()).isEmpty();
    assertThat(survey.notes())
        .containsExactly(
            Message.of("release.note.packages", "bob", "400", "310"),
            Message.of("release.note.removed", "bob", "neofetch"));
  }

  @ParameterizedTest
  @CsvSource({
    "system debian 12, OLD",
    "system debian 13, NEW",
    "system debian 12;started, INSTALLING",
    "system debian 13;started, INSTALLING",
    "system debian 13;started;installed, INSTALLED",
    "system debian 13;unverified, NEW",
    "system debian 11, UNSUPPORTED",
    "system ubuntu 12, UNSUPPORTED"
  })
  void theMarkersOutrankTheReleaseFile(String lines, NodeRelease.Phase expected) {
    assertThat(NodeRelease.parse(NODE, lines.replace(';', '\n')).phase()).isEqualTo(expected);
  }

  @Test
  void onlyTheSuitesOfTheSourcesAreRenamed() throws Exception {
    String sources =
        """
        deb http://example.org/debian bookworm main
        deb [signed-by=/keys/bookworm.gpg] http://example.org/bookworm-mirror bookworm-security main
        deb-src http://example.org/debian\tbookworm/updates main
        deb http://example.org/tool stable main
        deb cdrom:[Debian 12]/ bookworm main
        # deb http://example.org/debian bookworm main
        Suites: bookworm bookworm-updates bookworm-backports
        Components: main
        suites: bookworm
        # The rest of the field:
         bookworm-security
        Description: for
         bookworm
        Suites:bookworm-pgdg
        Signed-By: /keys/debian-archive-bookworm-stable.gpg
        """;

    assertThat(filter("rename_suites", sources))
        .isEqualTo(
            """
            deb http://example.org/debian trixie main
            deb [signed-by=/keys/bookworm.gpg] http://example.org/bookworm-mirror trixie-security main
            deb-src http://example.org/debian\ttrixie/updates main
            deb http://example.org/tool stable main
            # deb cdrom:[Debian 12]/ bookworm main
            # deb http://example.org/debian bookworm main
            Suites: trixie trixie-updates trixie-backports
            Components: main
            suites: trixie
            # The rest of the field:
             trixie-security
            Description: for
             bookworm
            Suites:trixie-pgdg
            Signed-By: /keys/debian-archive-bookworm-stable.gpg
            """);
  }

  @Test
  void onlyTheRemovalOfAClusterPackageIsALoss() throws Exception {
    String simulation =
        """
        Remv postgresql-15-postgis-3 [3.3.2]
        Remv libpacemaker1 [2.1.5]
        Remv fence-agents [4.12.1]
        Remv sudoku [1.0]
        Inst corosync [3.1.7] (3.1.9 Debian:13.1/stable [amd64])
        """;

    assertThat(filter("classify_removals", simulation).lines())
        .containsExactly(
            "needed postgresql-15-postgis-3", "removed libpacemaker1", "removed sudoku");
  }

  private static String filter(String function, String text) throws Exception {
    String functions =
        Template.render(
            "update/release.sh",
            Map.of(
                "oldRelease",
                "bookworm",
                "newRelease",
                "trixie",
                "newVersionId",
                "13",
                "extraPackages",
                "",
                "fenceAgents",
                ""));
    Process bash = new ProcessBuilder("bash", "-c", functions + function).start();
    try (OutputStream input = bash.getOutputStream()) {
      input.write(text.getBytes(StandardCharsets.UTF_8));
    }
    return new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}
