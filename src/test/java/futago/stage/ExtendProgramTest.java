package futago.stage;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.Example;
import futago.platform.program.StorageProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The growth of a new file system on a real ext4, with a loop device in place of DRBD. Resizing it
/// online needs a capability that containers lack, so `LargeDiskLabTest` covers that.
@Tag("disks")
class ExtendProgramTest {
  private static final String SETUP =
      """
      mount -t tmpfs none /run && mount -t tmpfs none /srv && mkdir /srv/data && truncate -s 2100M /srv/image || exit
      disk=$(losetup --find --show /srv/image) && trap 'losetup -d $disk' EXIT || exit
      echo old data | dd of=$disk bs=1M seek=2090 status=none
      sh first-file-system.sh $disk 2G >/dev/null || exit
      """;

  private static final String STAND_INS =
      """
      DEVICE=$disk MOUNT=/srv/data MAY_DEALLOCATE=true RESERVE_FILE=none
      read_drbd_state() { :; }
      is_mirroring() { :; }
      data_is_mounted() { mountpoint -q $MOUNT; }
      resize2fs() { echo "resized to $2"; }
      """;

  private static final String EXTEND =
      """
      mount $disk $MOUNT && (do_extend)
      echo "files: $(ls $MOUNT | xargs)"
      echo "near the end: $(dd if=$disk bs=8 skip=$((2090 << 17)) count=1 status=none | tr -d '\\0')."
      umount $MOUNT && e2fsck -fn $disk >/dev/null && echo consistent
      """;

  @TempDir private Path directory;

  private String extendAfter(String preparation) throws Exception {
    Files.writeString(
        directory.resolve("first-file-system.sh"),
        CommonProbes.shell("first-file-system", Map.of()));
    var program = new StorageProgram(Example.SPEC, Example.PLATFORM);
    var script = new StringBuilder(SETUP);
    StorageProgram.PARTS.forEach(part -> script.append(program.text(part)));
    Files.writeString(directory.resolve("test.sh"), script + STAND_INS + preparation + EXTEND);
    Process bash =
        new ProcessBuilder("unshare", "--mount", "bash", "-u", "test.sh")
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    return bash.inputReader().readAllAsString();
  }

  @Test
  void theRestOfTheDiskIsZeroedAndAdded() throws Exception {
    assertThat(extendAfter(""))
        .contains("resized to 2150400K", "files: lost+found", "near the end: .", "consistent");
  }

  @Test
  void aFileSystemWithErrorsIsLeftAlone() throws Exception {
    assertThat(extendAfter("tune2fs -E force_fsck $disk\n"))
        .contains("files: futago-growing", "near the end: old data.")
        .doesNotContain("resized");
  }
}
