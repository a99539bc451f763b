package futago.stage.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Template;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `futago-health` runs as root, and must treat query results as data.
class HealthWarningsTest {
  private static final String CHECK =
      """
      active=true uptime=0 next_disk_check=1 session_pid=1 TIMEOUT_SECONDS=1 columns=("$@")
      ask() { :; }
      check_warnings
      is_near_wraparound
      cat database.warnings 2>/dev/null
      """;

  private final List<String> columns =
      new ArrayList<>(List.of("95", "97", "1500000000", "200000000", "old_slot", "4096", "shop"));
  @TempDir private Path directory;

  @Test
  void wellFormedResultsBecomeWarnings() throws Exception {
    assertThat(check().lines())
        .containsExactly(
            "warning\tconnections\ttoday\t95\t97",
            "warning\twraparound\ttoday\tshop\t1500",
            "warning\tslot\ttoday\told_slot\t4096");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5})
  void aMalformedResultIsNeitherEvaluatedNorPassedOn(int column) throws Exception {
    columns.set(column, "uptime[$(touch evaluated)0]");

    assertThat(check()).isEmpty();
    assertThat(directory.resolve("evaluated")).doesNotExist();
  }

  private String check() throws Exception {
    String script = "RUN_DIRECTORY=.\n" + Template.render("health/warnings.sh", Map.of()) + CHECK;
    var argv = new ArrayList<>(List.of("bash", "-c", script, "test"));
    argv.addAll(columns);
    Process bash =
        new ProcessBuilder(argv).directory(directory.toFile()).redirectErrorStream(true).start();
    return new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}
