package futago.operation.action;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.Example;
import futago.command.Run;
import futago.stage.StageFixture;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the command that raises the CIB's `admin_epoch` in a real shell.
class AdminEpochTest {
  private static final Run RAISE =
      new SingleNodeCommands(Example.SPEC, Example.PLATFORM).raiseAdminEpoch();

  @TempDir private Path bin;

  @Test
  void theNodeThatWasForcedToServeLastPrevails() throws Exception {
    int first = raise(raise(0, Example.NOW), Example.NOW.plusSeconds(120));
    int second = raise(0, Example.NOW.plus(Duration.ofMinutes(5)));

    assertThat(second).isGreaterThan(first);
  }

  @Test
  void aClockThatWasResetStillRaisesTheValue() throws Exception {
    int before = raise(0, Example.NOW);

    assertThat(raise(before, Instant.EPOCH)).isGreaterThan(before);
  }

  /// Pacemaker reads the value as a 32-bit integer.
  @Test
  void theValueDoesNotOverflowIn2038() throws Exception {
    assertThat(raise(0, Instant.parse("2100-01-01T00:00:00Z"))).isPositive();
  }

  private int raise(int epoch, Instant now) throws Exception {
    StageFixture.program(bin, "date", "echo " + now.getEpochSecond());
    StageFixture.program(
        bin,
        "cibadmin",
        """
        case $1 in
          --query) echo '<cib epoch="7" admin_epoch="%d">' ;;
          --modify) echo "$3" | cut -d '"' -f 2 ;;
        esac
        """
            .formatted(epoch));
    return Integer.parseInt(StageFixture.run("sh", bin, RAISE).output().strip());
  }
}
