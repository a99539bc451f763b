package futago.cluster.reading;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Template;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the scripts that read a node's journal and its fencing history, with stubs for the
/// programs.
class NodeLogTest {
  @TempDir private Path directory;

  @Test
  void theClustersLinesAreShownWithoutStatements() throws Exception {
    Files.writeString(
        directory.resolve("journal"),
        """
        T alice sshd[7]: Accepted publickey for root
        T alice postgres[9]: [5-1] 2026-11-23 [9] ERROR:  syntax error at or near "hunter2"
        T alice postgres[9]: [5-2] 2026-11-23 [9] STATEMENT:  ALTER ROLE app PASSWORD hunter2
        T alice postgres[9]: [6-1] 2026-11-23 [9] LOG:  statement: ALTER ROLE app PASSWORD 'hunter2'
        T alice postgres[9]: [6-1] 2026-11-23 [9] LOG:  文: ALTER ROLE app PASSWORD 'hunter2'
        T alice postgresql[9]: [6-1] [9] LOG:  duration: 1 ms  parse s1: SELECT 'FATAL:  hunter2'
        T alice postgres[9]: [7-1] 2026-11-23 [9] PANIC:  could not write to file
        T alice pacemaker-controld[3]:  notice: Result of monitor operation for pgsql: not running
        """);

    String output =
        run(
            "journalctl() { echo \"$*\" >>asked; cat journal; }\n"
                + Template.render("scripts/node-log.sh", Map.of()),
            "2026-11-23 18:20:11 +09:00");

    assertThat(output)
        .containsSubsequence("PANIC", "not running", "\n--\n")
        .doesNotContain("hunter2", "sshd");
    assertThat(directory.resolve("asked"))
        .content()
        .contains("--since @1795425611 --until @1795425731");
  }

  @Test
  void onlyTheSurvivorRecordsFencingAndOnlyOnce() throws Exception {
    Files.writeString(
        directory.resolve("events"),
        """
        <fence_event action="reboot" target="alice" status="success" completed="2026-11-23 18:20:11.5 +09:00"/>
        <fence_event action="reboot" target="alice" status="failed" completed="2026-11-23 09:19:00Z"/>
        <fence_event action="on" target="alice" status="success" completed="2026-11-23 09:18:00Z"/>
        <fence_event action="reboot" target="bob" status="success" completed="2026-11-22 09:00:00Z"/>
        """);

    String twice =
        "NODE=bob HISTORY=history; ask_cluster() { [[ $* != *--verbose* ]] || cat events; };"
            + " record_fencing; record_fencing; cat history";

    assertThat(run(Template.render("health/causes.sh", Map.of()) + twice, ""))
        .isEqualTo("1795425611 cause fenced alice\n");
  }

  private String run(String script, String argument) throws Exception {
    Process bash =
        new ProcessBuilder("bash", "-c", script, "test", argument)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    return new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}
