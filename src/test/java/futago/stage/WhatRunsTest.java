package futago.stage;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.LocalShell;
import futago.command.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the probes for runtime state in real shells: whether a service's configuration changed
/// after its start, and the state of DRBD.
class WhatRunsTest {
  private static final LocalShell SHELL = new LocalShell("sh", Path.of("/nowhere"));

  @TempDir private Path directory;
  private Path configuration;
  private Path key;
  private Path pidFile;

  @BeforeEach
  void filesAndThenTheService() throws IOException {
    configuration = Files.writeString(directory.resolve("service.conf"), "a = 1\n");
    key = Files.writeString(directory.resolve("key"), "k\n");
    pidFile = Files.writeString(directory.resolve("service.pid"), "1\n");
    // Make the service appear to have started well after its files were written.
    var then = FileTime.from(Instant.now().plusSeconds(100));
    Files.setLastModifiedTime(pidFile, then);
  }

  @Test
  void whatIsOlderThanTheServiceIsWhatItRunsWith() {
    assertThat(mayHaveChanged()).isFalse();
  }

  @Test
  void whatChangedSinceMayNotBe() throws IOException {
    Files.setLastModifiedTime(pidFile, FileTime.from(Instant.now().minusSeconds(100)));
    // A file copied with its timestamps has an old mtime, but its ctime shows the change.
    Files.setLastModifiedTime(configuration, FileTime.from(Instant.EPOCH));
    Files.setLastModifiedTime(key, FileTime.from(Instant.EPOCH));

    assertThat(mayHaveChanged()).isTrue();
  }

  @Test
  void whatCannotBeToldMayNotBe() throws IOException {
    Files.delete(pidFile);
    assertThat(mayHaveChanged()).isTrue();

    filesAndThenTheService();
    Files.delete(key);
    assertThat(mayHaveChanged()).isTrue();
  }

  @Test
  void aFileThatAnEarlierReleaseLackedDoesNotMakeTheDigestUnreadable() throws Exception {
    Path present = Files.writeString(directory.resolve("present"), "text");
    Path added = directory.resolve("added");
    String read =
        new ServiceConfigDigest("service", List.of(present.toString(), added.toString())).read();
    Path digest = directory.resolve("digest");
    SHELL.run(
        Run.script("cat \"$1\" \"$1\" | sha256sum >\"$2\"", present.toString(), digest.toString()));
    Run probe =
        Run.script(CommonProbes.matchesRecordedDigest("started", read, digest.toString()).script());

    assertThat(SHELL.run(probe).status()).as("missing").isEqualTo(1);
    Files.copy(present, added);
    assertThat(SHELL.run(probe).status()).as("installed").isZero();
    Files.delete(added);
    Files.createDirectory(added);
    assertThat(SHELL.run(probe).status()).as("unreadable").isEqualTo(2);
  }

  private boolean mayHaveChanged() {
    String question =
        new ServiceConfigDigest("service", List.of(configuration.toString(), key.toString()))
            .mayHaveChanged(pidFile.toString());
    return SHELL.run(Run.script(question)).status() == 0;
  }

  private String ask(String shell, String procDrbd) throws Exception {
    Path file = Files.writeString(directory.resolve("drbd"), procDrbd);
    String script =
        TalkFixture.step(StageFixture.input(), "drbd.start")
            .probes(StageFixture.ALICE)
            .getFirst()
            .script()
            .replace("/proc/drbd", file.toString());
    LocalShell.Result said = StageFixture.run(shell, directory, Run.script(script));
    return (said.status() + " " + said.output().strip()).strip();
  }

  private void drbdsetup(String does) throws Exception {
    StageFixture.program(directory, "drbdsetup", does);
  }

  @ParameterizedTest
  @ValueSource(strings = {"dash", "bash"})
  void eightSaysItInProc(String shell) throws Exception {
    String version = "version: 8.4.11 (api:1/proto:86-101)\n";

    assertThat(ask(shell, version + " 0: cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate C"))
        .startsWith("0 0: cs:Connected ro:Primary/");
    assertThat(ask(shell, version + " 0: cs:Unconfigured\n")).isEqualTo("1");
  }

  /// The stub's output follows `drbdsetup status --verbose`, according to `drbdsetup.c` in
  /// drbd-utils.
  @ParameterizedTest
  @ValueSource(strings = {"dash", "bash"})
  void nineSaysItByDrbdsetup(String shell) throws Exception {
    String version = "version: 9.2.8 (api:2/proto:86-122)\n";
    drbdsetup(
        """
        cat <<X
        pgsql node-id:0 role:Primary suspended:no
          volume:0 minor:0 disk:UpToDate quorum:yes
          bob node-id:1 connection:Connected role:Secondary congested:no
            volume:0 replication:SyncSource peer-disk:Inconsistent resync-suspended:no
        X
        """);

    assertThat(ask(shell, version))
        .isEqualTo("0 cs:Connected ro:Primary/ ds:UpToDate/Inconsistent");

    drbdsetup("exit 10\n");
    assertThat(ask(shell, version)).isEqualTo("1");
  }
}
