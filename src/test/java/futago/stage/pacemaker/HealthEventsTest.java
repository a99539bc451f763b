package futago.stage.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// How `futago-health` passes on the files of the other services.
class HealthEventsTest {
  /// `at UPTIME` runs one check and prints its notices.
  private static final String START =
      """
      set -u
      RUN_DIRECTORY=. STATE_DIRECTORY=. ROLLBACK_DIRECTORY=. ROLLBACK_UNIT=unit GUARD_STATUS=guard
      GUARD_THAWED=thawed NODE=bob CONNECTIONS= uptime=1
      for part in warnings history events rollback; do . "installer-resources/health/$part.sh"; done
      cd "$1" && touch history unit
      restore_rollback_phase
      at() { uptime=$1 notices=; note_rollbacks; note_last_thaw; printf %s "$notices"; }
      in_sync() { echo "uptime $1 drbd Secondary UpToDate Connected Primary UpToDate" >guard; }
      """;

  @TempDir private Path directory;

  @Test
  void aMissingStatusCountsOnlyWithTheUnitAndAfterTwoMinutes() throws Exception {
    assertThat(run("rm unit; at 1; at 500; touch unit; at 501; at 621")).isEmpty();
    assertThat(run("at 1; at 122")).containsExactly("warning rollback-stopped today bob");
  }

  @Test
  void anOldStatusMeansThatTheServiceHasStopped() throws Exception {
    assertThat(run("echo '5 ok - 0   ' >status; at 125; at 126"))
        .containsExactly("warning rollback-stopped today bob");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "6 ok", "uptime ok - 0", "6 fine - 0", "6 older a/b 0", "6 ok - 09"})
  void aMalformedStatusLeavesThePreviousOne(String line) throws Exception {
    assertThat(run("echo 5 silent alice 0 >status; at 5; echo " + line + " >status; at 6"))
        .hasSize(2)
        .containsOnly("warning rollback-silent today alice");
  }

  @Test
  void aConflictIsRecordedOnceAcrossRestarts() throws Exception {
    assertThat(run("echo 5 conflict bob 0 >status; at 5"))
        .containsExactly("warning rollback-conflict now bob ?");
    run("at 6; echo 7 ok - 0 >status; at 7; echo 8 conflict bob 0 >status; at 8");

    assertThat(Files.readAllLines(directory.resolve("history")))
        .singleElement()
        .asString()
        .endsWith(" cause rollback-conflict bob");
  }

  @Test
  void aRollbackIsRecordedOnceAndListedUntilItIsResynchronizedAndOld() throws Exception {
    String pending = "event rolled-back 2000 bob 1000 pending";
    assertThat(run("echo 2000 1000 >last; in_sync 4; at 5; at 30"))
        .containsExactly(pending, pending);
    assertThat(run("in_sync 40; at 40; at 41")).containsExactly(pending);
    assertThat(run("at 50")).isEmpty();
    assertThat(directory.resolve("history")).content().containsOnlyOnce("cause rolled-back bob");
  }

  @Test
  void aRollbackStaysListedIfTheClockWasBehind() throws Exception {
    assertThat(run("echo 2000 0 >last; at 5; in_sync 40; at 40; at 41"))
        .endsWith("event rolled-back 2000 bob 0 resynchronized");
  }

  @Test
  void aThawIsListedAndRecordedOnce() throws Exception {
    assertThat(run("echo 2000 4 / >thawed; at 5; echo 2000 4 /, /data >thawed; at 6"))
        .containsExactly("event thawed 2000 bob /", "event thawed 2000 bob /, /data");
    assertThat(directory.resolve("history")).hasContent("2000 cause thawed bob");
  }

  /// Runs the commands in a service that has just started.
  private List<String> run(String commands) throws Exception {
    Process bash =
        new ProcessBuilder("bash", "-c", START + commands, "test", directory.toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return output.replace('\t', ' ').lines().toList();
  }
}
