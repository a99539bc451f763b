package futago.stage;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.LocalShell;
import futago.command.Run;
import futago.command.Template;
import futago.platform.Completion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A wait for DRBD does not take the progress of the owner's other device for the cluster's.
class DrbdProgressTest {
  private static final String RESYNC =
      """
      %2d: cs:SyncSource ro:Primary/Secondary ds:UpToDate/Inconsistent C r-----
          ns:0 nr:0 dw:0 dr:0 al:0 bm:0 lo:0 pe:0 ua:0 ap:0 ep:1 wo:f oos:528384
      \t[=========>..........] sync'ed: %s%% (516/1024)M
      \tfinish: 0:00:06 speed: 86,016 (86,016) K/sec
      """;
  private static final String WAITING =
      " 0: cs:WFConnection ro:Primary/Unknown ds:UpToDate/DUnknown C r-----\n";

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void showsOnlyItsOwnDevice(boolean isResynchronizing) throws IOException {
    String own = isResynchronizing ? RESYNC.formatted(0, "50.4") : WAITING;
    Path proc =
        Files.writeString(
            directory.resolve("drbd"), "version: 8.4.11\n" + own + RESYNC.formatted(10, "12.5"));
    StageFixture.program(directory, "drbdadm", "echo UpToDate/Inconsistent");

    for (String script :
        List.of(
            Waits.upToDateOnBoth(StageFixture.input()).probe().argv().get(2),
            Template.render("scripts/drbd-wait.sh", Map.of()))) {
      LocalShell.Result result =
          StageFixture.run(
              "sh",
              directory,
              Run.script(script.replace("/proc/drbd", proc.toString()), "0", "cs:", "pgsql"));

      assertThat(Completion.ofDrbd(result.output()).map(Completion::percent))
          .as(result.output())
          .isEqualTo(isResynchronizing ? Optional.of(50.4) : Optional.empty());
    }
  }
}
