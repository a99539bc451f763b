package futago.stage;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.Example;
import futago.platform.program.StorageProgram;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The thin resynchronization of `futago-storage`, in a real bash, with files in place of DRBD.
class ThinResyncProgramTest {
  /// Each second synchronizes 100 MiB, and `arrivals` has the MiB that arrive in it.
  private static final String STAND_INS =
      """
      MAY_DEALLOCATE=true RESYNC_KIB=40960 received=0 remaining=$((10 << 20))
      state=SyncTarget discard_limit=$((1 << 30)) rate=40960 second=0 arrivals=()
      echo 1024 >max_hw_sectors_kb
      : >options
      show() {
        echo "version: 8.4.11
       0: cs:$state ro:Secondary/Primary ds:Inconsistent/UpToDate C r-----
          ns:0 nr:$received dw:0 dr:0 al:0 bm:0 lo:0 pe:0 ua:0 ap:0 ep:1 wo:f oos:$remaining" >drbd
      }
      sleep() {
        ((second < ${#arrivals[@]})) || state=Connected
        received=$((received + ${arrivals[second]:-0} * 1024)) remaining=$((remaining - 102400))
        second=$((second + 1))
        show
      }
      backing_disk() { echo /dev/sdb; }
      lsblk() { echo "$discard_limit"; }
      drbdadm() { echo "${2#*=} ${3#*=}" >>options; }
      drbdsetup() { printf 'resync-rate \\t%sk;\\nrs-discard-granularity 4096;\\n' "$rate"; }
      """;

  @TempDir private Path directory;

  /// Returns each rate and block size that the function has set.
  private List<String> optionsSetBy(String function, String preparation) throws Exception {
    var program = new StorageProgram(Example.SPEC, Example.PLATFORM);
    String script =
        (program.text("cluster.sh") + program.text("drbd.sh") + program.text("resync.sh"))
                .replace("/proc/drbd", "drbd")
                .replace("/sys/block/drbd$MINOR/queue/", "")
            + STAND_INS
            + "%s; show; (%s); cat options".formatted(preparation, function);
    Process bash =
        new ProcessBuilder("bash", "-uc", script)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(bash.waitFor()).as(output).isZero();
    return output.lines().toList();
  }

  @Test
  void theRateIsRaisedOnlyWhileTheTrafficStaysWithinTheConfiguredOne() throws Exception {
    assertThat(optionsSetBy("do_thin_resync", "arrivals=(100 24 0 26 0)"))
        .containsExactly(
            "40960K 1048576", "163840K 1048576", "40960K 1048576", "163840K 1048576", "40960K 0");
  }

  @Test
  void theBlocksFitTheRequestsOfTheDisk() throws Exception {
    assertThat(optionsSetBy("do_thin_resync", "echo 320 >max_hw_sectors_kb"))
        .containsExactly("40960K 262144", "40960K 0");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"MAY_DEALLOCATE=false", "discard_limit=0", "remaining=1000", "state=SyncSource"})
  void otherResynchronizationsAreLeftAlone(String preparation) throws Exception {
    assertThat(optionsSetBy("do_thin_resync", preparation)).isEmpty();
  }

  @Test
  void thePeerGivesUpTheRaisedRateWhenNothingIsCopied() throws Exception {
    String function = "restore_resync_rate";

    assertThat(optionsSetBy(function, "state=Connected rate=163840")).containsExactly("40960K 0");
    assertThat(optionsSetBy(function, "state=SyncSource rate=163840")).isEmpty();
    assertThat(optionsSetBy(function, "state=Connected rate=112640")).isEmpty();
  }
}
