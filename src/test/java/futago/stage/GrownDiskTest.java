package futago.stage;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.Example;
import futago.platform.program.StorageProgram;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The `drbdmeta` wrapper with the real `drbdmeta`, on a loop device in a private mount namespace.
@Tag("disks")
class GrownDiskTest {
  /// The data ends at 255 MiB, which takes 8 KiB of bitmap.
  private static final String ALL_BLOCKS = "marked 65536";

  private static final String SETUP =
      """
      set -e
      for directory in /usr/local/sbin /usr/local/lib /var/lib/drbd; do mount -t tmpfs none $directory; done
      cp -r parts /usr/local/lib/futago-storage
      install futago-storage drbdmeta /usr/local/sbin
      PATH=/usr/local/sbin:/usr/sbin:/usr/bin
      head -c 255M /dev/urandom >data
      cp data image && truncate -s 256M image
      disk=$(losetup --find --show image)
      trap 'losetup -d $disk' EXIT
      meta() { drbdmeta --force $minor $format $disk internal "$@" 2>>log; }
      grow() { truncate -s +256M image && losetup --set-capacity $disk; }
      start() { meta check-resize >>log && meta apply-al >>log; }
      report() {
        meta dump-md | sed -n 's/^# bits-set \\(.*\\);/marked \\1/p' | head -n 1
        cmp -n 255M data $disk && echo data unchanged
      }
      if [ $format = v09 ]; then meta create-md 1; else meta create-md; fi >>log
      meta dump-md | sed -e 's/^la-size-sect.*/la-size-sect 522240;/' \
        -e 's/^\\(bm\\|bitmap\\[0\\]\\) {/& 1020 times 0x0000000000000000;/' >dump
      meta restore-md dump >>log
      start
      """;

  @TempDir private Path directory;

  private String run(String format, int minor, String commands) throws Exception {
    var program = new StorageProgram(Example.SPEC, Example.PLATFORM);
    Path parts = Files.createDirectories(directory.resolve("parts"));
    for (String part : StorageProgram.PARTS) {
      Files.writeString(parts.resolve(part), program.text(part));
    }
    Files.writeString(directory.resolve("futago-storage"), program.text(StorageProgram.MAIN));
    Files.writeString(directory.resolve("drbdmeta"), program.text("drbdmeta"));
    String script = "format=%s minor=%d\n%s%s".formatted(format, minor, SETUP, commands);
    Process bash =
        new ProcessBuilder("unshare", "--mount", "bash", "-c", script)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(bash.waitFor()).as(output + Files.readString(directory.resolve("log"))).isZero();
    return output;
  }

  private String run(String format, String commands) throws Exception {
    return run(format, Example.SPEC.drbd().minor(), commands);
  }

  @ParameterizedTest
  @ValueSource(strings = {"v08", "v09"})
  void everyBlockIsMarkedAfterTheDiskHasGrown(String format) throws Exception {
    assertThat(run(format, "grow; start; report")).contains(ALL_BLOCKS, "data unchanged");
  }

  @ParameterizedTest
  @ValueSource(strings = {"v08", "v09"})
  void anOrdinaryStartMarksNothing(String format) throws Exception {
    assertThat(run(format, "start; report")).isEqualTo("marked 0\ndata unchanged\n");
  }

  @Test
  void theDiskStartsIfDdRejectsDirectReadsAsOnUbuntu2604() throws Exception {
    String commands =
        """
        echo '#!/bin/sh
        case "$*" in *iflag=direct*) exit 1 ;; esac
        exec /usr/bin/dd "$@"' >/usr/local/sbin/dd
        chmod +x /usr/local/sbin/dd
        start; report; grow; start; report
        """;
    assertThat(run("v08", commands)).containsSubsequence("marked 0", ALL_BLOCKS);
  }

  /// `drbdadm up` and `drbdadm attach` run `apply-al` without `check-resize`.
  @ParameterizedTest
  @ValueSource(strings = {"v08", "v09"})
  void applyingTheActivityLogAlsoMovesTheMetadata(String format) throws Exception {
    assertThat(run(format, "grow; meta apply-al >>log; report")).contains(ALL_BLOCKS);
  }

  /// Older versions of `drbdmeta` lack `repair-md`, so `check-resize` does its move here.
  @ParameterizedTest
  @ValueSource(strings = {"v08", "v09"})
  void anyOtherCommandThatWritesIsGuardedToo(String format) throws Exception {
    String commands =
        """
        cp /sbin/drbdmeta /usr/local/sbin/real
        echo '#!/bin/bash
        exec /usr/local/sbin/real "${@/repair-md/check-resize}"' >newer
        chmod +x newer && mount --bind newer /sbin/drbdmeta
        grow; meta repair-md >>log; meta apply-al >>log; report
        """;
    assertThat(run(format, commands)).contains(ALL_BLOCKS);
  }

  @Test
  void newMetadataDoesNotCountAsMoved() throws Exception {
    assertThat(run("v08", "wipefs -aq $disk; meta create-md >>log; meta show-gi"))
        .contains("flags: Secondary");
  }

  @Test
  void aDiskThatWasKnownToDifferDoesNotBecomeTheSourceOfAResync() throws Exception {
    String flag = "meta show-gi | grep -o 'flags: .*'";
    assertThat(run("v08", "grow; start; " + flag)).contains("flags: crashed");

    String markSomeBlocks =
        "sed -i 's/1020 times 0x00/1020 times 0x01/' dump; meta restore-md dump >>log;";
    assertThat(run("v08", markSomeBlocks + "grow; start; report; " + flag))
        .contains(ALL_BLOCKS, "flags: Secondary");
  }

  @Test
  void theMarkingIsFinishedAfterAPowerLossThatFollowedTheMove() throws Exception {
    String commands =
        """
        grow
        touch /var/lib/drbd/futago-minor-$minor.moving
        /sbin/drbdmeta $minor $format $disk internal check-resize >>log 2>&1
        start; report; ls /var/lib/drbd
        """;
    assertThat(run("v08", commands)).contains(ALL_BLOCKS).doesNotContain("moving");
  }

  @Test
  void theDiskIsNotAttachedIfTheMarkingFails() throws Exception {
    String commands =
        """
        grow
        mount --bind /bin/false /usr/bin/tr
        meta check-resize >>log || echo check-resize failed
        meta apply-al || echo apply-al failed
        umount /usr/bin/tr
        start; report
        """;
    assertThat(run("v08", commands)).contains("check-resize failed", "apply-al failed", ALL_BLOCKS);
  }

  @Test
  void anotherResourceIsLeftAlone() throws Exception {
    assertThat(run("v08", 77, "grow; start; report")).contains("marked 0");
  }
}
