package futago.stage.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `futago-guard` with real frozen file systems on loop devices, and a simulated clock.
@Tag("disks")
class GuardFreezeTest {
  private static final String NODE = "src/test/resources/guard/freeze-node.sh";
  private static final String NOTHING = "thawed:";

  @TempDir private Path directory;

  @Test
  void aFreezeIsToleratedForTwoMinutesAndThenThawed() throws Exception {
    assertThat(run("fsfreeze -f $MOUNT; after 0 120; thawed; after 30; thawed"))
        .containsExactly(NOTHING, "thawed:/data");
  }

  @Test
  void theFileSystemOfTheImageIsThawedWithTheDataDisk() throws Exception {
    assertThat(run("fsfreeze -f $MOUNT; after 0 140; fsfreeze -f $HOST; after 5 5; thawed"))
        .containsExactly("thawed:/data/host");
  }

  @Test
  void shortFreezesDoNotAddUp() throws Exception {
    String commands =
        """
        fsfreeze -f $MOUNT
        for _ in 1 2 3; do after 5 100; fsfreeze -u $MOUNT; fsfreeze -f $MOUNT; done
        thawed
        """;
    assertThat(run(commands)).containsExactly(NOTHING);
  }

  @Test
  void aDiskThatCompletesNoWritesIsNotAFreeze() throws Exception {
    String commands =
        """
        file_systems=($MOUNT) image_file_system=
        after 0; fsfreeze -f $HOST
        dd if=/dev/zero of=$MOUNT/file count=1 oflag=dsync status=none &
        after 5 150 5; thawed
        """;
    assertThat(run(commands)).containsExactly(NOTHING);
  }

  @Test
  void aProbeThatHangsForAnotherReasonIsNotAFreeze() throws Exception {
    assertThat(run("rmdir() { exec sleep 60; }; after 0 150; thawed; echo ${#thaw_jobs[@]} tried"))
        .containsExactly(NOTHING, "2 tried");
  }

  @Test
  void aStopEndsTheFreezeEarlyAndCanUnmount() throws Exception {
    String commands =
        """
        fsfreeze -f $MOUNT; after 0 30
        urgent_action_is_running() { true; }
        after 15; thawed; after 5 5; thawed
        umount $MOUNT && echo unmounted
        """;
    assertThat(run(commands)).containsExactly(NOTHING, "thawed:/data", "unmounted");
  }

  @Test
  void aFrozenImageIsNotAHungDisk() throws Exception {
    String commands =
        """
        role=Primary disk=UpToDate backing_device=$DEVICE disk_reader=$$
        rounds() { for _ in {1..50}; do check_disk_responds; done | uniq; }
        rounds
        fsfreeze -f $HOST && echo frozen; after 0 5
        rounds
        """;
    assertThat(run(commands)).containsExactly("reboot", "frozen");
  }

  @Test
  void aHungDiskEndsTheWaitForTheRecordButNotALoneNodesService() throws Exception {
    String commands =
        """
        role=Primary disk=UpToDate backing_device=$DEVICE disk_reader=$$
        peer_has_all_data() { false; }
        rounds() { echo $1; for _ in {1..50}; do check_disk_responds; done | uniq; }
        mount -t tmpfs tmpfs /run
        peer_disk=DUnknown rounds no-witness
        mkdir /run/futago-record && touch $RECORD_STANDING
        peer_disk=Outdated rounds alone
        peer_disk=DUnknown rounds waiting
        """;
    assertThat(run(commands)).containsExactly("no-witness", "alone", "waiting", "reboot");
  }

  private List<String> run(String commands) throws Exception {
    Path output = directory.resolve("output");
    Process node =
        new ProcessBuilder("unshare", "--mount", "bash", NODE, directory.toString(), commands)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(node.waitFor(2, TimeUnit.MINUTES)).as("finished in time").isTrue();
    } finally {
      node.destroy();
    }
    return Files.readAllLines(output);
  }
}
