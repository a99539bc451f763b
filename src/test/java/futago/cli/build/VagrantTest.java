package futago.cli.build;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.TestCli;
import futago.cli.context.ExitStatus;
import futago.local.OperatingSystem;
import futago.spec.NodeSpec;
import futago.spec.SpecReader;
import futago.text.Texts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The recipe for computers that cannot run the lab.
class VagrantTest {
  @TempDir private Path home;

  @Test
  void theSpecPlansTheMachinesOfTheVagrantfile() throws Exception {
    Path directory = home.resolve("Taro's practice");
    var cli = new TestCli(home);

    assertThat(cli.run("init", "--vagrant", directory.toString()).out()).contains("vagrant up");

    Path file = directory.resolve("cluster.json");
    assertThat(cli.run("plan", file.toString()).status()).isZero();
    for (NodeSpec node : SpecReader.read(file).nodes()) {
      assertThat(directory.resolve("Vagrantfile"))
          .content()
          .contains("define \"" + node.name() + "\"", "ip: \"" + node.address() + "\"");
      assertThat(node.ssh().identity())
          .contains(
              directory
                  .resolve(".vagrant/machines/" + node.name() + "/virtualbox/private_key")
                  .toString());
    }
  }

  @Test
  void nothingIsWrittenNextToAnExistingSpec() throws IOException {
    Path file = Files.writeString(home.resolve("cluster.json"), "mine");

    assertThat(new TestCli(home).run("init", "--vagrant", home.toString()).status())
        .isEqualTo(ExitStatus.REFUSED);

    assertThat(file).hasContent("mine");
    assertThat(home.resolve("Vagrantfile")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({
    "LINUX, futago lab up, WSL",
    "WINDOWS, WSL 2, lab up",
    "MACOS, virtual machine, lab up"
  })
  void theDemoRecommendsWhatRunsOnThisSystem(OperatingSystem system, String named, String omitted) {
    assertThat(Texts.in(Locale.ENGLISH).format(DemoFailover.overview(system)))
        .contains(named)
        .doesNotContain(omitted);
  }
}
