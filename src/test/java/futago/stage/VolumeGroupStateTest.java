package futago.stage;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.LocalShell;
import futago.command.Probe;
import futago.command.Run;
import futago.remote.CommandResult;
import futago.spec.PlatformName;
import futago.stage.drbd.RemoveResource;
import futago.text.Message;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Probes a real volume group on a loop device. No volume is activated, so the kernel needs no
/// device mapper; `VolumeLabTest` covers the rest.
@Tag("disks")
class VolumeGroupStateTest {
  private static final String GROUP = "futago-test-" + ProcessHandle.current().pid();
  private static final PlanInput INPUT =
      StageFixture.withDisk(
          PlatformName.DEBIAN_COROSYNC,
          "\"device\": \"/dev/%s/pgsql\", \"volumeGiB\": 1".formatted(GROUP));

  private final LocalShell shell = new LocalShell("sh", Path.of("/"));
  private String loop;

  @BeforeEach
  void createGroup(@TempDir Path directory) {
    loop =
        run("truncate -s 2052M %1$s && losetup -f --show %1$s".formatted(directory.resolve("pv")));
    assertThat(state()).startsWith("no-group");
    run("vgcreate --driverloaded n %s %s".formatted(GROUP, loop));
  }

  @AfterEach
  void detach() {
    run("vgremove --driverloaded n -f %s; losetup -d %s".formatted(GROUP, loop));
  }

  private String run(String script) {
    LocalShell.Result result = shell.run(Run.script(script));
    assertThat(result.status()).as(result.error()).isZero();
    return result.output().strip();
  }

  private void create(String options) {
    run("lvcreate --driverloaded n -an -Zn -L 1g %s %s".formatted(options, GROUP));
  }

  private String state() {
    return run(
        TalkFixture.step(INPUT, "drbd.disk").probes(StageFixture.ALICE).stream()
            .filter(probe -> probe.name().equals("volume"))
            .findFirst()
            .orElseThrow()
            .script());
  }

  private boolean wouldBeDeleted() {
    Probe exists = RemoveResource.step(INPUT, true).probes(StageFixture.ALICE).getFirst();
    String script = exists.script().substring(exists.script().indexOf("{\n"));
    int status = shell.run(Run.script(script)).status();
    assertThat(status).isBetween(0, 1);
    return status == 0;
  }

  @Test
  void onlyWhatAnInterruptedRunHasLeftCountsAsFree() {
    create("-n pgsql2 --addtag futago");
    assertThat(state()).isEqualTo("free " + (1L << 30));
    assertThat(wouldBeDeleted()).isFalse();

    create("-n pgsql.part --addtag futago");
    assertThat(state()).isEqualTo("free " + (1L << 30));
    assertThat(wouldBeDeleted()).isTrue();
  }

  @Test
  void aVolumeWithSnapshotsIsKept() {
    run(
        """
        set -e
        create="lvcreate --driverloaded n -an -Zn -L 64m %1$s -n"
        $create pgsql --addtag futago; $create pgsql.part --addtag futago; $create pgsql2
        for pair in pgsql:monday pgsql:tuesday pgsql2:unrelated; do
          $create ${pair#*:}
          lvconvert --driverloaded n --yes -Zn --snapshot %1$s/${pair%%:*} %1$s/${pair#*:}
        done
        """
            .formatted(GROUP));
    StepBuilder step = RemoveResource.step(INPUT, true);
    String delete =
        step.actions(StageFixture.ALICE).stream()
            .flatMap(action -> action instanceof Run run ? run.argv().stream() : Stream.empty())
            .filter(word -> word.contains("lvremove"))
            .findFirst()
            .orElseThrow();

    // An inactive volume has no device for wipefs to inspect.
    String output = run("wipefs() { :; }\n" + delete.replace("--yes", "--driverloaded n --yes"));

    assertThat(run("lvs --readonly --noheadings -o lv_name " + GROUP).split("\\s+"))
        .containsExactlyInAnyOrder("pgsql", "monday", "tuesday", "pgsql2", "unrelated");
    assertThat(step.outputReader().notices(new CommandResult(0, output, "")))
        .containsExactly(Message.of("volume.kept", "/dev/" + GROUP + "/pgsql", "monday, tuesday"));
  }

  @Test
  void theVolumesOfOthersAreLeftAlone() {
    create("-n pgsql.part");
    assertThat(state()).isEqualTo("foreign pgsql.part");

    create("-n pgsql");
    assertThat(state()).isEqualTo("inactive pgsql");
    assertThat(wouldBeDeleted()).isFalse();
  }
}
