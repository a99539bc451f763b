package futago.cli.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.TestCli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompletionCommandTest {
  /// A Bash script that simulates pressing Tab after its arguments and prints the completions.
  private static final String TABULATOR =
      """
      . "$0"; COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); _futago; echo "${COMPREPLY[*]}"
      """;

  @TempDir private Path home;

  @Test
  void bashCompletesCommandsAndOptionsAndLeavesFilesToItself() throws IOException {
    assertThat(completed("swi")).isEqualTo("switchover");
    assertThat(completed("plan", "cluster.json", "--scr")).isEqualTo("--script");
    assertThat(completed("--lang", "ja", "lab", "st")).isEqualTo("status");
    assertThat(completed("lab", "status", "--na")).isEqualTo("--name");
    assertThat(completed("lab", "")).isEqualTo("up status ssh exec power network down");
    assertThat(completed("plan", "")).isEmpty();
  }

  private String completed(String... words) throws IOException {
    Path script = home.resolve("futago.bash");
    if (!Files.exists(script)) {
      Files.writeString(script, new TestCli(home).run("completion", "bash").out());
    }
    var bash = new ArrayList<>(List.of("bash", "-c", TABULATOR, script.toString(), "futago"));
    bash.addAll(List.of(words));
    Process process = new ProcessBuilder(bash).redirectErrorStream(true).start();
    return new String(process.getInputStream().readAllBytes(), UTF_8).strip();
  }

  @ParameterizedTest
  @ValueSource(strings = {"zsh", "fish", "powershell"})
  void theOtherShellsAreToldTheSameWords(String shell) {
    String script = new TestCli(home).run("completion", shell).out();
    assertThat(script)
        .contains("'futago lab'", "'up status ssh exec power network down'", "--take-over-lock");
  }

  @Test
  void theManualHasTheHelpOfEveryCommand() {
    assertThat(new TestCli(home).run("manual").out())
        .startsWith(".TH FUTAGO 1")
        .contains(".SH futago lab up\n", "\\-\\-accept\\-host\\-keys")
        .doesNotContain("{{");
  }
}
