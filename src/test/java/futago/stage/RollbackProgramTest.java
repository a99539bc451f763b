package futago.stage;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.Example;
import futago.platform.program.RollbackProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The decisions of `futago-rollback`, with real file systems and real DRBD metadata on loop
/// devices. The lab tests cover the kernel module and Pacemaker.
@Tag("disks")
@Timeout(120)
class RollbackProgramTest {
  /// Generation identifiers and flags, as `drbdmeta set-gi` takes them.
  private static final String GENERATIONS =
      """
      shared=AAA0:0:0:0:1:1 primary=AAA1:0:0:0:1:1:1 changed=BBB1:AAA0:0:0:1:1 later=CCC0:0:DDD0:EEE0:1:1
      blank=4:0:0:0:0:0 target=AAA0:0:0:0:0:0 other_target=FFF0:0:0:0:0:0
      """;

  private static final String EQUAL_COPIES =
      "make_copy $own $shared 10 11; make_copy $peer $shared 10 11;";
  private static final String OLDER_COPY =
      "make_copy $own $shared 10 11; make_copy $peer $shared 50 51;";
  private static final String CONNECTED =
      """
      echo 'address ipv4 10.0.0.2:7790;' >drbd-settings
      echo '0 0 10.0.0.1:7790 10.0.0.2:40001' >sockets
      """;

  @TempDir private Path directory;

  private String run(String format, String commands) throws Exception {
    Path work = Files.createTempDirectory(directory, format);
    Path parts = Files.createDirectory(work.resolve("parts"));
    var program = new RollbackProgram(Example.SPEC);
    for (String part :
        Stream.concat(RollbackProgram.LIBRARY.stream(), RollbackProgram.PARTS.stream()).toList()) {
      Files.writeString(parts.resolve(part), program.text(part));
    }
    Files.writeString(work.resolve("futago-rollback"), program.text("futago-rollback.sh"));
    String script =
        Files.readString(Path.of("src/test/resources/steps/rollback.sh")) + GENERATIONS + commands;
    Process bash =
        new ProcessBuilder(
                "unshare",
                "--mount",
                "bash",
                "-c",
                script,
                "test",
                format,
                Example.SPEC.drbd().mount())
            .directory(work.toFile())
            .redirectErrorStream(true)
            .start();
    String output = bash.inputReader().readAllAsString();
    assertThat(bash.waitFor()).as(output).isZero();
    return output.strip();
  }

  private String run(String commands) throws Exception {
    return run("v08", commands);
  }

  /// The two flags of a changed disk are "consistent" and "up to date".
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      textBlock =
          """
          equal copies,                       shared 10 11,       changed 10 11,      attaches unchanged,    0
          the last write missed this disk,    shared 10 11,       changed 11 9000,    attaches unchanged,    0
          the last write missed the peer,     primary 11 9000,    changed 10 11,      attaches unchanged,    0
          the first stamp missed this disk,   shared,             changed 0 9000,     attaches unchanged,    0
          an ordinary split brain,            changed 10 11,      changed 11 12,      attaches unchanged,    0
          an interrupted resync,              target 10 11,       changed 50 51,      attaches unchanged,    0
          the peer's newer copy is given up,  changed 10 11,      target 50 51,       attaches unchanged,    0
          the peer has new metadata,          shared 10 11,       blank 50 51,        attaches unchanged,    0
          the shortest detectable rollback,   shared 10 11,       changed 12 13,      attaches blank 0:0,    1
          a pending write was resent to it,   shared 50 51 11,    shared 50 51,       attaches blank 0:0,    1
          an old write was resent from it,    primary 10 11,      shared 50 51 11,    attaches blank 0:0,    1
          a restored active node,             primary 10 11,      shared 50 51,       attaches blank 0:0,    1
          an image from before the stamp,     shared,             shared 50 51,       attaches blank 0:0,    1
          an image from generations ago,      shared 10 11,       later 50 51,        attaches blank 0:0,    1
          an image from an earlier resync,    other_target 10 11, later 50 51,        attaches blank 0:0,    1
          the peer is older,                  shared 50 51,       primary 10 11,      attaches unchanged,    1
          older with writes of its own,       changed 10 11,      shared 50 51,       attaches diverged 1:0, 1
          the older peer has its own writes,  shared 50 51,       changed 10 11,      attaches diverged 1:1, 1
          the newer copy is incomplete,       shared 10 11,       other_target 50 51, attaches diverged 1:0, 1
          """)
  void comparesTheCopies(String situation, String own, String peer, String attach, int resyncStatus)
      throws Exception {
    String commands =
        "make_copy $own $%s; make_copy $peer $%s; futago-rollback before-resync-source 2>>log; echo $?; attach"
            .formatted(own, peer);
    for (String format : List.of("v08", "v09")) {
      assertThat(run(format, commands))
          .as("%s, %s", situation, format)
          .isEqualTo(resyncStatus + "\n" + attach);
    }
  }

  @Test
  void recordsTheTimeOfTheDiscardedData() throws Exception {
    assertThat(run(OLDER_COPY + "attach >>log; cat /var/lib/futago-rollback/last"))
        .matches("\\d{10} 11");
  }

  @Test
  void aReadOnlySystemDiskDoesNotKeepTheOlderCopyInUse() throws Exception {
    assertThat(run(OLDER_COPY + "mount -o remount,ro /var/lib; attach"))
        .isEqualTo("attaches blank 0:0");
  }

  @Test
  void findsTheMetadataOfAPeerWhoseDiskHasGrown() throws Exception {
    String grow =
        "meta $peer check-resize >>log; truncate -s +8M peer.image; losetup --set-capacity $peer;";
    assertThat(run(OLDER_COPY + grow + "attach")).isEqualTo("attaches blank 0:0");
  }

  /// An answer to an earlier question counts as no answer.
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      quoteCharacter = '"',
      textBlock =
          """
          the peer is a member,        true,                         refuses
          the membership is unknown,   stub crm_node false; stub cibadmin false, refuses
          the peer is absent,          stub crm_node 'echo alice',   attaches
          the peer runs only Corosync, stub cibadmin 'exit 105',     attaches
          Pacemaker is stopped here,   stub pgrep false,             attaches
          """)
  void withoutAnAnswer(String situation, String stubs, String expected) throws Exception {
    assertThat(run(EQUAL_COPIES + "echo abc >id; touch old-answer; " + stubs + "; attach"))
        .as(situation)
        .isEqualTo(expected + " unchanged");
  }

  @Test
  void aSourceThatHasNotComparedMayNotOverwriteTheDisk() throws Exception {
    String handler = "futago-rollback before-resync-target 2>>log; echo $?;";
    assertThat(
            run(
                EQUAL_COPIES
                    + "stub attrd_updater true;"
                    + handler
                    + "call note_event agreed;"
                    + handler))
        .isEqualTo("1\n0");
  }

  @ParameterizedTest
  @CsvSource({"own, refuses", "peer, attaches"})
  void anUnreadableStampIsNotTakenForAMissingOne(String disk, String expected) throws Exception {
    String damage =
        "dd if=/dev/zero of=$%s bs=4096 count=1 conv=fsync status=none;".formatted(disk);
    assertThat(run(EQUAL_COPIES + damage + "attach")).isEqualTo(expected + " unchanged");
  }

  @Test
  void aNewStampIsReadableBelowTheMountedFileSystem() throws Exception {
    String commands =
        "make_copy $own $shared; mount -t ext4 $own $mount_point; call advance_stamp; call"
            + " stamp_on_disk $own";
    assertThat(run(commands)).matches("0 \\d{10}");
  }

  @Test
  void theStampAdvancesOnAFullDiskAndAfterTheClockWasSetBack() throws Exception {
    String commands =
        """
        make_copy $own $shared 1 99999999998; mount -t ext4 $own $mount_point
        cat /dev/zero >$mount_point/ballast 2>>log
        call advance_stamp; call stamp_on_disk $own
        """;
    assertThat(run(commands)).isEqualTo("99999999998 99999999999");
  }

  /// The settings are as `drbdsetup show` prints them for DRBD 8.4 and 9.
  @ParameterizedTest
  @ValueSource(strings = {"address ipv4 10.0.0.2:7790;", "_this_host ipv6 [fd00::1]:7790;"})
  void aReconnectionBetweenTwoPollsRepeatsTheComparisonButTrafficDoesNot(String settings)
      throws Exception {
    String commands =
        """
        { echo 'resource db_ipv4 {'; echo '%s'; } >drbd-settings
        list_socket() { echo "$1" >sockets.new && mv sockets.new sockets; }
        list_socket '0 0 10.0.0.1:7790 10.0.0.2:40001'
        start_service
        await_two_stamps
        list_socket '512 8192 10.0.0.1:7790 10.0.0.2:40001'
        await_two_stamps
        cut -d ' ' -f 2,3 /run/futago-rollback/status
        list_socket '0 0 10.0.0.1:7790 10.0.0.2:40002'
        await grep -qv ' ok ' /run/futago-rollback/status
        cut -d ' ' -f 2,3 /run/futago-rollback/status
        """
            .formatted(settings);
    assertThat(run(EQUAL_COPIES + commands)).isEqualTo("ok -\nolder bob");
  }

  /// The stamp reaches only this node's disk, so another comparison would find the peer older.
  @ParameterizedTest
  @ValueSource(strings = {"stub ss true", "stub ss false"})
  void unknownSocketsPauseTheStampAndAreReported(String fault) throws Exception {
    String commands =
        """
        start_service
        await_two_stamps
        cp /usr/local/sbin/ss .
        %s
        await grep -q ' unprotected alice ' /run/futago-rollback/status
        stamp=$(call stamp_on_disk $own)
        await_two_rounds
        stamp_differs_from "$stamp" || echo paused
        cp ss /usr/local/sbin
        await_two_stamps
        cut -d ' ' -f 2,3 /run/futago-rollback/status
        """
            .formatted(fault);
    assertThat(run(EQUAL_COPIES + CONNECTED + commands)).isEqualTo("paused\nok -");
  }

  @ParameterizedTest
  @ValueSource(strings = {"sockets", "drbd-settings"})
  void noStampIsWrittenUntilTheConnectionIsKnown(String empty) throws Exception {
    String commands =
        """
        mv %1$s saved; : >%1$s
        start_service
        await grep -qs ' unprotected alice ' /run/futago-rollback/status
        call stamp_on_disk $own
        mv saved %1$s
        await_two_stamps
        cut -d ' ' -f 2,3 /run/futago-rollback/status
        ls /run/futago-rollback | grep keep-apart || true
        """
            .formatted(empty);
    assertThat(run(EQUAL_COPIES + CONNECTED + commands)).isEqualTo("10 11\nok -");
  }

  @Test
  void noStampIsWrittenToTheSystemDisk() throws Exception {
    assertThat(run("call advance_stamp || echo failed; ls $mount_point")).isEqualTo("failed");
  }
}
