package futago.stage;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.Example;
import futago.command.Template;
import futago.platform.program.StorageProgram;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The reserve of `futago-storage`, in a real bash, on a directory that stands in for a file system
/// with blocks of 1 MiB.
class ReserveProgramTest {
  private static final String STAND_INS =
      """
      MOUNT=$PWD
      data_is_mounted() { :; }
      enter_data_disk() { cd "$MOUNT"; }
      fallocate() { truncate -s "$2" "$3"; }
      dumpe2fs() { echo 'Reserved block count:     50'; }
      tune2fs() { echo "$2" >root-blocks; }
      stat() {
        case $3 in
        '%b * %S') echo "$size * 1048576" ;;
        '%a * %S') echo "$available * 1048576" ;;
        %S) echo 1048576 ;;
        *) command stat "$@" ;;
        esac
      }
      """;

  @TempDir private Path disk;

  private String run(long sizeMib, long availableMib, String commands) throws Exception {
    var program = new StorageProgram(Example.SPEC, Example.PLATFORM);
    String script =
        program.text("cluster.sh")
            + program.text("settings.sh")
            + Template.render("library/space.sh", Map.of())
            + program.text("common.sh")
            + program.text("reserve.sh")
            + STAND_INS
            + "size=%d available=%d\n%s".formatted(sizeMib, availableMib, commands);
    Process bash =
        new ProcessBuilder("bash", "-uc", script)
            .directory(disk.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(bash.waitFor()).as(output).isZero();
    return output.strip();
  }

  @ParameterizedTest
  @CsvSource({"1000, 64", "10000, 500", "1000000, 2048"})
  void isFivePercentWithinItsLimits(long sizeMib, long reserveMib) throws Exception {
    assertThat(run(sizeMib, sizeMib, "reserve_bytes")).isEqualTo(Long.toString(reserveMib << 20));
  }

  @Test
  void isOnlyCreatedWithAmpleSpace() throws Exception {
    assertThat(run(1000, 191, "do_keep_reserve; reserve_state")).isEqualTo("absent");
    assertThat(run(1000, 192, "do_keep_reserve; reserve_state")).isEqualTo("held");
    assertThat(Files.size(disk.resolve("futago-reserve"))).isEqualTo(64 << 20);
  }

  @Test
  void bothReservesAreReleasedAndRestored() throws Exception {
    run(1000, 900, "do_keep_reserve; release_reserve_file; release_root_blocks");
    assertThat(disk.resolve("futago-reserve")).doesNotExist();
    assertThat(disk.resolve("root-blocks")).hasContent("0");
    assertThat(run(1000, 241, "do_keep_reserve; reserve_state")).isEqualTo("released");
    assertThat(run(1000, 242, "do_keep_reserve; reserve_state")).isEqualTo("held");
    assertThat(disk.resolve("root-blocks")).hasContent("50");
  }
}
