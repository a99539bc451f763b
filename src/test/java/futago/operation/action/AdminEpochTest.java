package futago.operation.action;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.Example;
import futago.command.Run;
import futago.stage.StageFixture;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the command that raises the CIB's `admin_epoch` in a real shell.
class AdminEpochTest {
  private static final Run RAISE =
      new SingleNodeCommands(Example.SPEC, Example.PLATFORM).raiseAdminEpoch();

  @TempDir private Path bin;

  @Test
  void theValueIsACounter() throws Exception {
    assertThat(raise(0)).isEqualTo(1);
    assertThat(raise(29_000_000)).isEqualTo(29_000_001);
  }

  private int raise(int epoch) throws Exception {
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
