package futago.stage;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Run;
import futago.command.Shell;
import futago.platform.DiskProgram;
import futago.platform.program.StorageProgram;
import futago.spec.PlatformName;
import futago.stage.drbd.RemoveResource;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `futago-disk` and its callers with the real `drbdmeta`, on loop devices that swap their names.
/// `steps/moved-disk.sh` defines the commands.
@Tag("disks")
class MovedDiskTest {
  private static final PlanInput INPUT =
      StageFixture.withDisk(PlatformName.DEBIAN_COROSYNC, "\"device\": \"/dev/sdb\"");

  private static final String RESOURCE_FILE =
      """
      resource pgsql {
        meta-disk internal;
        on "_this_host" alice {
          device /dev/drbd0;
          disk /dev/sdb;
          address 192.0.2.1:7788;
        }
        on bob {
          device /dev/drbd0;
          disk /dev/sdb;
          address 192.0.2.2:7788;
        }
      }
      """;

  @TempDir private Path directory;

  @BeforeEach
  void writePrograms() throws Exception {
    var storage = new StorageProgram(INPUT.spec(), INPUT.platform());
    Files.createDirectory(directory.resolve("parts"));
    for (String part : StorageProgram.PARTS) {
      write("parts/" + part, storage.text(part));
    }
    write("futago-storage", storage.text(StorageProgram.MAIN));
    write("drbdmeta", storage.text("drbdmeta"));
    write("futago-disk", DiskProgram.text(INPUT.spec()));
    write("pgsql.res", RESOURCE_FILE);
    write("log", "");
    write(
        "inspect",
        TalkFixture.step(INPUT, "drbd.disk").probes(StageFixture.ALICE).getFirst().script());
    write("applied", AppliedSpec.PROBE.script());
    for (var action : RemoveResource.step(INPUT, true).actions(StageFixture.ALICE)) {
      if (action instanceof Run run && run.toString().contains("wipefs -a")) {
        write("erase", Shell.quote(run.argv()));
      }
    }
  }

  private void write(String file, String text) throws Exception {
    Files.writeString(directory.resolve(file), text);
  }

  /// Returns the output, with `DATA` for the loop device of the original data disk.
  private String run(String format, String commands) throws Exception {
    String script = Files.readString(Path.of("src/test/resources/steps/moved-disk.sh")) + commands;
    Process bash =
        new ProcessBuilder("unshare", "--mount", "bash", "-c", script, "test", format)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(bash.waitFor()).as(output + Files.readString(directory.resolve("log"))).isZero();
    return output.replaceAll(
        Files.readString(directory.resolve("data-device")).strip() + "\\b", "DATA");
  }

  private String run(String commands) throws Exception {
    return run("v08", commands);
  }

  @ParameterizedTest
  @ValueSource(strings = {"v08", "v09"})
  void drbdFollowsTheDiskToItsNewNameAndBack(String format) throws Exception {
    assertThat(run(format, "create 9 /dev/sdc 1234; swap; start; swap; start; cat /etc/drbd.d/*"))
        .isEqualTo("attached DATA\nattached /dev/sdb\n" + RESOURCE_FILE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"v08", "v09"})
  void aDiskThatHasAlsoGrownIsFound(String format) throws Exception {
    assertThat(run(format, "swap; truncate -s 200M data; losetup -c $data; start; start"))
        .containsSubsequence("attached DATA", "attached DATA");
  }

  @Test
  void theAppliedSpecKeepsTheNameOfClusterJson() throws Exception {
    String answer = run("sed -i '1i # Futago' /etc/drbd.d/pgsql.res; swap; start; sh applied");
    assertThat(answer).contains("drbd disk \"DATA\"");
    assertThat(AppliedSpec.parse(answer).fields())
        .containsEntry("nodes[0].disk", "/dev/sdb")
        .containsEntry("nodes[1].disk", "/dev/sdb");
  }

  @Test
  void aCopyNextToTheDiskIsNeitherAttachedNorErased() throws Exception {
    assertThat(run("clone; start; sh inspect; sh erase || disk search /dev/sdb"))
        .containsSubsequence(
            "copies of each other", "refused", "ambiguous ", "Nothing was erased", "ambiguous ");
  }

  @Test
  void aPersistentNameTellsTheDiskFromItsCopy() throws Exception {
    String commands =
        """
        mkdir /dev/by-id; ln -s $data /dev/by-id/one
        sed -i s,/dev/sdb,/dev/by-id/one, /etc/drbd.d/pgsql.res
        start; clone; start
        """;
    assertThat(run(commands)).isEqualTo("attached /dev/by-id/one\n".repeat(2));
  }

  @Test
  void aDiskThatWasRestoredAsANewDeviceIsFound() throws Exception {
    assertThat(run("clone; wipefs -aq $data; start")).startsWith("attached /dev/loop");
  }

  @Test
  void anotherClustersDiskDoesNotPassForAMissingOne() throws Exception {
    assertThat(run("create 9 /dev/sdb 1234; start; sh inspect; sh erase || wipefs /dev/sdb"))
        .containsSubsequence("was not found", "refused", "holds drbd", "was not erased", "OFFSET");
  }

  @Test
  void aBlankDiskIsAcceptedOnlyWhenTheDataDiskIsGone() throws Exception {
    String commands =
        """
        swap; sh inspect
        meta create-md 2>>log || echo refused
        wipefs -aq $data; sh inspect
        disk configure /etc/drbd.d/pgsql.res; create 0 /dev/sdb 1234; start
        cat /var/lib/futago/data-disk
        """;
    assertThat(run(commands).lines())
        .containsExactly(
            "ours: DATA",
            "refused",
            "blank",
            "attached /dev/sdb",
            "0000000000001234 loop /dev/sdb");
  }

  @Test
  void anUnreadableDiskMightBeTheDataDisk() throws Exception {
    String commands =
        """
        printf '#!/bin/sh\\n[ "$1" != if=%s ] && exec /usr/bin/dd "$@"' $data >/usr/local/sbin/dd
        chmod +x /usr/local/sbin/dd
        swap; sh inspect; sh erase || start
        """;
    assertThat(run(commands))
        .containsSubsequence(
            "maybe-elsewhere DATA", "Nothing was erased", "Unreadable: DATA", "refused");
  }

  @Test
  void aBlankDiskIsQuestionedIfTheSwapPrecededTheRecord() throws Exception {
    assertThat(run("rm /var/lib/futago/*; swap; echo $other >/var/lib/futago/disk; sh inspect"))
        .isEqualTo("maybe-elsewhere DATA\n");
  }

  @Test
  void aNewNameInClusterJsonMeansTheDiskOfThatName() throws Exception {
    assertThat(run("disk path /dev/sdc; disk search /dev/sdc; swap; disk search /dev/sdc").lines())
        .containsExactly("/dev/sdc", "absent", "found /dev/sdc");
  }

  @Test
  void theDiskIsErasedUnderItsNewNameAlsoAfterTheClusterWasRemoved() throws Exception {
    String commands =
        """
        create 9 /dev/sdc 1234; rm /etc/drbd.d/*; swap
        sh erase >>log; sh erase
        echo "data: $(wipefs -i -O TYPE $data), other: $(wipefs -i -O TYPE $other)"
        """;
    assertThat(run(commands)).isEqualTo("data: , other: drbd\n");
  }
}
