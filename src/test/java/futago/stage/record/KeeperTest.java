package futago.stage.record;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.LocalShell;
import futago.command.Run;
import futago.command.Template;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The witness's side of the record.
class KeeperTest {
  private static final String BLANK = "unchanged 0 - - 0";
  private static final String BOTH = "alice,bob 00000000000000aa 5";
  private static final String ALONE = "bob 00000000000000aa 5";

  /// Runs the keeper as sshd does.
  private static final String ASK =
      "ask() { SSH_ORIGINAL_COMMAND=$1 bash keeper \"$PWD/disk/record\" || echo \"status $?\"; }\n";

  private static final String FILL_DISK = "cat /dev/zero >disk/filler 2>/dev/null";

  @TempDir private Path directory;

  @BeforeEach
  void install() throws IOException {
    Files.writeString(directory.resolve("keeper"), Template.render("record/keeper.sh", Map.of()));
    Files.createDirectory(directory.resolve("disk"));
  }

  private LocalShell.Result run(String commands, String argument) {
    return new LocalShell("bash", directory)
        .run(Run.script("cd \"$1\"\n" + ASK + commands, directory.toString(), argument));
  }

  private String ask(String request) {
    return run("ask \"$2\"", request).output().strip();
  }

  private String onSmallDisk(String commands) {
    String script = ASK + "mount -t tmpfs -o size=64k none disk || exit\n" + commands;
    return run("unshare --mount bash -c \"$2\"", script).output();
  }

  @Test
  void changesTheRecordOnlyAtItsEpoch() {
    assertThat(ask("read")).isEqualTo(BLANK);
    assertThat(ask("change 1 " + BOTH)).isEqualTo(BLANK);
    assertThat(ask("change 0 " + BOTH)).isEqualTo("changed 1 " + BOTH);
    assertThat(ask("change 0 " + ALONE)).isEqualTo("unchanged 1 " + BOTH);
    assertThat(ask("change 1 " + ALONE)).isEqualTo("changed 2 " + ALONE);
    assertThat(ask("read")).isEqualTo("unchanged 2 " + ALONE);
    assertThat(directory.resolve("disk/record")).hasSize(512);
  }

  @Test
  void aPlannedStopIsNotedUntilTheRecordChanges() {
    ask("change 0 " + BOTH);

    assertThat(ask("stop")).isEqualTo("unchanged 1 " + BOTH);
    ask("read");
    ask("change 0 " + ALONE);
    assertThat(directory.resolve("disk/record.stopped")).exists();

    ask("change 1 " + ALONE);
    assertThat(directory.resolve("disk/record.stopped")).doesNotExist();
  }

  @Test
  void grantsOneOfManySimultaneousChanges() {
    String answers =
        run(
                "for n in 1 2 3 4 5 6 7 8; do ask \"change 0 node$n $2\" & done; wait",
                "00000000000000aa 5")
            .output();

    String record = ask("read");
    assertThat(answers.lines())
        .hasSize(8)
        .containsOnly(record, record.replace("unchanged", "changed"))
        .containsOnlyOnce(record.replace("unchanged", "changed"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "read ",
        "read; touch disk/made",
        "change 1",
        "change 01 " + ALONE,
        "change -1 " + ALONE,
        "change 1 " + ALONE + "\nread",
        "change 1 " + ALONE + "000000000000000000",
        "change 1 $(id) 00000000000000aa 5",
        "change 1 ボブ 00000000000000aa 5",
        "change 1 bob none 5"
      })
  void refusesAnyOtherRequest(String request) {
    ask("change 0 " + BOTH);

    LocalShell.Result result = run("ask \"$2\"; ls disk", request);

    assertThat(result.output()).isEqualTo("status 2\nrecord\n");
    assertThat(result.error()).startsWith("The request must be");
    assertThat(ask("read")).isEqualTo("unchanged 1 " + BOTH);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rm disk/record",
        ": >disk/record",
        "truncate --size 20 disk/record",
        "head -c 512 /dev/zero >disk/record",
        "seq 1000 >disk/record"
      })
  void aDamagedRecordIsBlankAndCanBeFilledIn(String damage) {
    ask("change 0 " + BOTH);
    run(damage, "");

    assertThat(ask("change 1 " + ALONE)).isEqualTo(BLANK);
    assertThat(ask("change 0 " + BOTH)).isEqualTo("changed 1 " + BOTH);
    assertThat(ask("read")).isEqualTo("unchanged 1 " + BOTH);
  }

  @Test
  @Tag("medium")
  void givesUpOnAHeldLock() {
    LocalShell.Result result = run("exec 8<>disk/record; flock 8; ask \"$2\"", "change 0 " + BOTH);

    assertThat(result.output()).isEqualTo("status 1\n");
    assertThat(result.error()).contains("stays locked");
    assertThat(ask("read")).isEqualTo(BLANK);
  }

  @Test
  @Tag("tools")
  void anExistingRecordChangesOnAFullDisk() {
    assertThat(onSmallDisk("ask read; %s; ask 'change 0 %s'".formatted(FILL_DISK, BOTH)).lines())
        .containsExactly(BLANK, "changed 1 " + BOTH);
  }

  @ParameterizedTest
  @ValueSource(strings = {FILL_DISK, "ask read >/dev/null; mount -o remount,ro disk"})
  @Tag("tools")
  void answersNothingIfItCannotStoreAClaim(String fault) {
    assertThat(onSmallDisk("%s; ask read; ask 'change 0 %s'".formatted(fault, BOTH)).lines())
        .containsExactly("status 1", "status 1");
  }
}
