package futago.stage;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.LocalShell;
import futago.command.Run;
import futago.platform.DrbdSeries;
import futago.platform.DrbdTools;
import futago.platform.Platform;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks the DRBD resource file with the real `drbdadm` of drbd-utils 9, which parses it according
/// to the kernel module version.
@Tag("tools")
class DrbdResourceFileTest {
  private static final Path DRBDADM = Path.of("/usr/sbin/drbdadm");

  @TempDir private Path directory;

  @BeforeAll
  static void needsDrbdUtils() {
    assertThat(DRBDADM).as("install drbd-utils").isExecutable();
  }

  private static PlanInput input(DrbdSeries series) {
    PlanInput input = StageFixture.input();
    Platform platform = input.platform();
    return new PlanInput(
        input.spec(),
        input.act(),
        series == DrbdSeries.NINE
            ? platform.with(DrbdTools.nine(List.of("drbd9x-utils"), List.of()))
            : platform,
        input.secrets());
  }

  /// Runs `drbdadm` as if the kernel module had the given version. Every command except `dump` runs
  /// as node alice.
  private LocalShell.Result drbdadm(String version, PlanInput input, String... command)
      throws Exception {
    String text = StageFixture.written(input, "drbd.resource", "/etc/drbd.d/pgsql.res");
    Path file = Files.writeString(directory.resolve("pgsql.res"), text);
    String node = List.of(command).equals(List.of("dump")) ? "" : "__DRBD_NODE__=alice ";
    String script =
        "%sDRBD_DRIVER_VERSION_OVERRIDE=%s %s -c %s \"$@\" 2>&1"
            .formatted(node, version, DRBDADM, file);
    return new LocalShell("sh", directory).run(Run.script(script, command));
  }

  @ParameterizedTest
  @CsvSource({"NINE, 9.1.23", "NINE, 9.2.14", "NINE, 9.3.3", "EIGHT, 8.4.11"})
  void isReadByTheToolsOfItsOwnSeries(DrbdSeries series, String version) throws Exception {
    LocalShell.Result said = drbdadm(version, input(series), "dump");

    assertThat(said.output())
        .contains("resource-and-stonith;")
        .contains("discard-zero-changes;")
        .contains(DrbdTools.FUTAGO_FENCE_PEER)
        .contains(DrbdTools.FUTAGO_UNFENCE_PEER);
    assertThat(said.status()).isZero();
  }

  /// A file for the wrong DRBD series must be rejected, so that resource fencing is never silently
  /// disabled.
  @ParameterizedTest
  @CsvSource({"NINE, 8.4.11", "EIGHT, 9.2.14"})
  void isRefusedByTheOther(DrbdSeries series, String version) throws Exception {
    assertThat(drbdadm(version, input(series), "dump").status()).isEqualTo(10);
  }

  @Test
  void whatTheKernelOfSeriesNineIsTold() throws Exception {
    LocalShell.Result said = drbdadm("9.2.14", input(DrbdSeries.NINE), "--dry-run", "up", "pgsql");

    assertThat(said.output())
        .contains("new-resource pgsql 0 --auto-promote=no")
        .containsPattern("new-peer pgsql 1 --_name=bob .*--fencing=resource-and-stonith")
        .contains("--resync-rate=40M --c-plan-ahead=0");
  }
}
