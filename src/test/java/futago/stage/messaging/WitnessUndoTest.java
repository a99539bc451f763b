package futago.stage.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import futago.stage.CommonProbes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs the scripts that keep and restore the quorum settings, with a fault at each command.
@EnabledOnOs(OS.LINUX)
@Timeout(60)
class WitnessUndoTest {
  /// The file `loaded` holds the witness of the running Corosync. A bare `sync` would hang on a
  /// dead NAS.
  private static final String PROGRAMS =
      """
      systemctl() {
        case $1 in
          stop) rm -f running ;;
          disable) rm -f enabled ;;
          restart) command cat nssdb/key >running ;;
          enable) : >enabled ;;
          *) return 1 ;;
        esac
      }
      reload() { sed -n 's/^ *host: //p' corosync.conf >loaded; }
      sync() { [ "$1" = -d ] && command sync "$@"; }
      touch() { :; }
      """;

  @TempDir private Path node;

  private static String configuration(String witness) {
    String device = witness.isEmpty() ? "" : "  device {\n    host: " + witness + "\n  }\n";
    return "totem {\n}\nquorum {\n" + device + "}\nlogging {\n}\n";
  }

  private void use(String witness) throws Exception {
    Files.writeString(node.resolve("corosync.conf"), configuration(witness));
    if (!witness.isEmpty()) {
      Files.createDirectories(node.resolve("nssdb"));
      for (String file : new String[] {"nssdb/key", "options", "loaded", "running", "enabled"}) {
        Files.writeString(node.resolve(file), witness);
      }
    }
  }

  private int run(String name, String fault) throws Exception {
    String script =
        CommonProbes.shell(name, Map.of())
            .replace("corosync-cfgtool -R", "reload")
            .replace("corosync-cmapctl quorum.device.net.", "command cat loaded");
    return new ProcessBuilder(
            "sh",
            "-c",
            PROGRAMS + fault + "\n" + script,
            "sh",
            "./previous",
            "./corosync.conf",
            "./options",
            "./nssdb",
            "./authority.crt")
        .directory(node.toFile())
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .start()
        .waitFor();
  }

  @ParameterizedTest(name = "from ''{0}'': {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          old | cp() { return 1; }
          old | cat() { return 1; }
          old | sync() { return 1; }
          old | reload() { return 1; }
          old | reload() { kill $$; }
          ''  | cat() { return 1; }
          ''  | mv() { return 1; }
          ''  | reload() { return 1; }
          ''  | reload() { kill $$; }
          """)
  void aFailureLeavesTheVoteAndARerunRestores(String before, String fault) throws Exception {
    use(before);
    assertThat(run("witness-keep", "")).isZero();
    use("new");

    for (int attempt = 0; attempt < 2; attempt++) {
      assertThat(run("witness-undo", fault)).isNotZero();
      assertThat(node.resolve("loaded")).hasContent("new");
      assertThat(node.resolve("running")).hasContent("new");
      assertThat(node.resolve("enabled")).exists();
      assertThat(node).isDirectoryNotContaining("glob:**.new");
    }

    assertThat(run("witness-undo", "")).isZero();
    assertThat(node.resolve("corosync.conf")).hasContent(configuration(before));
    assertThat(node.resolve("loaded")).hasContent(before);
    assertThat(node.resolve("previous")).doesNotExist();
    if (before.isEmpty()) {
      assertThat(node).isDirectoryNotContaining("glob:**/{running,enabled,nssdb,options}");
    } else {
      assertThat(node.resolve("running")).hasContent(before);
      assertThat(node.resolve("options")).hasContent(before);
      assertThat(node.resolve("enabled")).exists();
    }
  }
}
