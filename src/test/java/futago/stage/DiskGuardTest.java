package futago.stage;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Facts;
import futago.command.LocalShell;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Shell;
import futago.engine.Step;
import futago.engine.StepState;
import futago.platform.DrbdTools;
import futago.platform.Platform;
import futago.spec.PlatformName;
import futago.stage.drbd.RemoveResource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs the disk safety checks for DRBD on real loop devices, and expects them to detect any
/// existing content. Needs root, e2fsprogs, xfsprogs, lvm2, fdisk, mdadm and drbd-utils.
@Tag("disks")
@Timeout(120)
class DiskGuardTest {
  @TempDir private Path directory;

  private final Deque<String> undo = new ArrayDeque<>();
  private String device;

  @BeforeEach
  void attach() throws Exception {
    assertThat(tell("[ \"$(id -u)\" = 0 ] && losetup -f").status())
        .as("this test needs root and a free loop device")
        .isZero();
    device = loop("disk", 400);
  }

  @AfterEach
  void detach() throws Exception {
    for (String command : undo) {
      tell(command);
    }
  }

  private String loop(String name, int mib) throws Exception {
    Path image = directory.resolve(name);
    String loop =
        done("truncate -s %dM %s && losetup -f --show %s".formatted(mib, image, image)).strip();
    undo.push("losetup -d " + loop);
    return loop;
  }

  private static LocalShell.Result tell(String script) {
    return new LocalShell("sh", Path.of("/")).run(Run.script(script));
  }

  private static String done(String script) throws IOException, InterruptedException {
    LocalShell.Result said = tell(script);
    assertThat(said.status()).as(script).isZero();
    return said.output();
  }

  private static PlanInput input(String disk) {
    return StageFixture.withDisk(PlatformName.DEBIAN_COROSYNC, "\"device\": \"" + disk + "\"");
  }

  private static Step step(String id, String disk) {
    return TalkFixture.step(input(disk), id);
  }

  /// Runs the probes of the `drbd.disk` step locally for both nodes' disks and returns the state
  /// for alice.
  private static StepState verdict(String aliceDisk, String bobDisk) throws Exception {
    var step = step("drbd.disk", aliceDisk);
    var other = step("drbd.disk", bobDisk);
    Facts alice = facts("alice", step.probes(StageFixture.ALICE), Map.of());
    // Probe bob's disk, but store the answers under the probe names that `step` expects.
    var names = new HashMap<String, String>();
    List<Probe> asked = step.probes(StageFixture.BOB);
    List<Probe> answered = other.probes(StageFixture.BOB);
    for (int i = 0; i < asked.size(); i++) {
      names.put(answered.get(i).name(), asked.get(i).name());
    }
    Facts bob = facts("bob", answered, names);
    return step.check(StageFixture.ALICE, alice, Map.of("alice", alice, "bob", bob));
  }

  private static Facts facts(String node, List<Probe> probes, Map<String, String> names)
      throws Exception {
    var answers = new HashMap<String, Facts.Answer>();
    for (Probe probe : probes) {
      LocalShell.Result said = tell(probe.script());
      answers.put(
          names.getOrDefault(probe.name(), probe.name()),
          new Facts.Answer(said.status(), said.output().strip()));
    }
    return new Facts(node, answers);
  }

  private StepState.Conflict conflict() throws Exception {
    StepState state = verdict(device, device);
    assertThat(state).isInstanceOf(StepState.Conflict.class);
    return (StepState.Conflict) state;
  }

  @Test
  void aBlankOneIsTaken() throws Exception {
    assertThat(verdict(device, loop("twin", 400))).isInstanceOf(StepState.Satisfied.class);
  }

  @ParameterizedTest
  @CsvSource({
    "ext4, mkfs.ext4 -q %s",
    "xfs, mkfs.xfs -q %s",
    "swap, mkswap %s",
    "LVM2_member, pvcreate -qq -f --config devices/use_devicesfile=0 %s",
    "gpt, printf 'label: gpt\\n' | sfdisk -q %s",
    "dos, printf 'label: dos\\n' | sfdisk -q %s",
    "linux_raid_member, printf '\\374\\116\\053\\251\\000\\000\\000\\000\\132\\000\\000\\000' | dd"
        + " of=%s bs=1 seek=419364864 conv=notrunc",
    "drbd, drbdmeta --force 0 v08 %s internal create-md",
    "drbd, drbdmeta --force 0 v09 %s internal create-md 1",
    "zfs_member, for k in 0 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15; do printf"
        + " '\\014\\261\\272\\000\\000\\000\\000\\000' | dd of=%s bs=1 seek=$((131072 + k * 1024))"
        + " conv=notrunc; done",
  })
  void whatIsOnItIsFound(String found, String made) throws Exception {
    LocalShell.Result said = tell(made.replace("%s", device));
    assertThat(tell("wipefs -n -O TYPE --noheadings " + device).output())
        .as("the signature to look for was not created: %s", said)
        .contains(found);
    StepState.Conflict conflict = conflict();
    assertThat(conflict.found().arguments().toString()).contains("holds").contains(found);
    assertThat(conflict.subject()).isEqualTo("alice:" + device);
    // The check must not have modified the disk.
    assertThat(done("wipefs -n -O TYPE --noheadings " + device)).contains(found);
  }

  @Test
  void metadataOfAnEarlierResourceBehindAFileSystem() throws Exception {
    done(
        "mkfs.ext4 -q %1$s 200M && drbdmeta --force 0 v08 %1$s internal create-md"
            .formatted(device));
    assertThat(conflict().found().arguments().toString()).contains("drbd");
  }

  @Test
  void anExchangedDiskIsADifferentConflict() throws Exception {
    done("mkfs.ext4 -q " + device);
    StepState.Conflict shown = conflict();
    assertThat(conflict()).isEqualTo(shown);

    done("mkfs.ext4 -qF " + device);

    assertThat(conflict()).isNotEqualTo(shown);
  }

  @Test
  void removalDoesNotEraseAnotherDiskWithTheRecordedName() throws Exception {
    Files.writeString(directory.resolve("note"), device + "\n");
    Run erase =
        RemoveResource.step(input(device), true).actions(StageFixture.ALICE).stream()
            .filter(action -> action instanceof Run run && run.toString().contains("wipefs -a"))
            .map(Run.class::cast)
            .findFirst()
            .orElseThrow();
    String script =
        Shell.quote(erase.argv()).replace(NodePaths.STATE + "/disk", directory + "/note");
    done("mkfs.ext4 -q %s 200M".formatted(device));

    assertThat(tell(script).error()).contains("was not erased");
    assertThat(done("wipefs -n " + device)).contains("ext4");

    done("drbdmeta --force 0 v08 %s internal create-md".formatted(device));
    done(script);
    assertThat(done("wipefs -n " + device)).isEmpty();
  }

  @Test
  void aMountedOneIsNeverErased() throws Exception {
    Path mount = Files.createDirectory(directory.resolve("mount"));
    done("mkfs.ext4 -q %1$s && mount %1$s %2$s".formatted(device, mount));
    undo.push("umount " + mount);

    StepState.Conflict conflict = conflict();

    assertThat(conflict.found().key()).isEqualTo("stage.conflict.disk-used");
    assertThat(conflict.found().arguments().toString()).contains("mounted at " + mount);
    assertThat(conflict.subject()).isEmpty();
  }

  @Test
  void anotherNameChangesNothing() throws Exception {
    Path mount = Files.createDirectory(directory.resolve("mount"));
    done("mkfs.ext4 -q %1$s && mount %1$s %2$s".formatted(device, mount));
    undo.push("umount " + mount);
    Path other = Path.of("/dev/futago-" + ProcessHandle.current().pid());
    device = Files.createSymbolicLink(other, Path.of(device)).toString();
    undo.push("rm " + other);

    assertThat(conflict().subject()).isEmpty();
  }

  @Test
  void oneThatIsNotThere() throws Exception {
    device = "/dev/loop4711";
    assertThat(conflict().subject()).isEmpty();
  }

  @Test
  void aSmallOneAndOnesOfDifferentSizes() throws Exception {
    String small = loop("small", 64);
    assertThat(verdict(small, small))
        .isInstanceOfSatisfying(
            StepState.Conflict.class,
            conflict -> assertThat(conflict.found().key()).isEqualTo("stage.conflict.disk-small"));
    assertThat(verdict(device, loop("larger", 512)))
        .isInstanceOfSatisfying(
            StepState.Conflict.class,
            conflict -> {
              assertThat(conflict.found().key()).isEqualTo("stage.conflict.disk-sizes");
              assertThat(conflict.found().arguments()).contains("400", "512");
            });
  }

  /// The command must check the device again, because the probe result can be minutes old.
  @Test
  void aFileSystemIsMadeOnlyWhereThereIsNothing() throws Exception {
    PlanInput input = StageFixture.input();
    Run make =
        (Run) TalkFixture.step(input, "drbd.file-system").actions(StageFixture.ALICE).getFirst();
    String script =
        Shell.quote(make.argv()).replace(input.spec().drbd().device(), device) + " 2>&1";

    done(script);
    String made = done("blkid -p -o value -s UUID " + device);
    LocalShell.Result again = tell(script);

    assertThat(again.status()).isEqualTo(1);
    assertThat(again.output()).contains("is not blank", "ext4", "Nothing was written");
    assertThat(done("blkid -p -o value -s UUID " + device)).isEqualTo(made);
  }

  /// Covers a switch between DRBD 8 and 9 after `futago remove`. The new metadata must inherit the
  /// generation identifiers of the old, and the probe must read them without a resource file.
  @Test
  void eitherSeriesTakesOverTheGenerationsOfTheOther() throws Exception {
    String data = "1111111111111110:0000000000000000:2222222222222222:";
    done("drbdmeta --force 0 v08 %s internal create-md".formatted(device));
    done("drbdmeta --force 0 v08 %s internal set-gi %s0:1:1".formatted(device, data));
    PlanInput input = input(device);
    Platform nine = input.platform().with(DrbdTools.nine(List.of(), List.of()));
    var start =
        TalkFixture.step(
            new PlanInput(input.spec(), input.act(), nine, input.secrets()), "drbd.start");
    Probe generations =
        start.probes(StageFixture.ALICE).stream()
            .filter(probe -> probe.name().equals("drbd.generations"))
            .findFirst()
            .orElseThrow();
    assertThat(done(generations.script())).isEmpty();

    done("drbdmeta --force 0 v09 %s internal create-md 1".formatted(device));

    assertThat(done(generations.script())).startsWith(data);
    done("drbdmeta --force 0 v08 %s internal create-md".formatted(device));
    assertThat(done("drbdmeta 0 v08 %s internal get-gi".formatted(device))).startsWith(data);
  }
}
