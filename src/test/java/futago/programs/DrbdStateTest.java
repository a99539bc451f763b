package futago.programs;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.LocalShell;
import futago.command.Run;
import futago.platform.program.NodeLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// How the node programs read DRBD's state (`library/drbd.sh`), in a real bash.
class DrbdStateTest {
  private static final String NOTHING = "Unknown Unknown Unknown Unknown Unknown Unknown";
  private static final String FUNCTIONS =
      """
      cd "$1" && PATH=$PWD:$PATH RESOURCE=pgsql MINOR=1
      stub() { printf '#!/bin/sh\\necho >>calls\\n%s\\n' "$1" >drbdsetup && chmod +x drbdsetup; }
      show() { echo "$? $role $disk $connection $replication $peer_role $peer_disk"; }
      """;

  @TempDir private Path directory;

  private String run(String commands) {
    String library = NodeLibrary.text("drbd").replace("/proc/drbd", "proc-drbd");
    LocalShell.Result result =
        new LocalShell("bash", directory)
            .run(
                Run.script(
                    "set +o posix\n" + library + FUNCTIONS + commands, directory.toString()));
    return result.output().strip();
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate,      Primary UpToDate Connected Established Secondary UpToDate
          cs:VerifyS ro:Primary/Secondary ds:UpToDate/UpToDate,        Primary UpToDate Connected VerifyS Secondary UpToDate
          cs:SyncTarget ro:Secondary/Primary ds:Inconsistent/UpToDate, Secondary Inconsistent Connected SyncTarget Primary UpToDate
          cs:WFConnection ro:Primary/Unknown ds:UpToDate/Outdated,     Primary UpToDate Connecting Off Unknown Outdated
          cs:StandAlone ro:Secondary/Unknown ds:Diskless/DUnknown,     Secondary Diskless StandAlone Off Unknown DUnknown
          """)
  void version8NeedsNoProcess(String line, String state) throws IOException {
    String otherDevice = "11: cs:Connected ro:Secondary/Secondary ds:Outdated/Outdated C r-----";
    Files.writeString(
        directory.resolve("proc-drbd"),
        "version: 8.4.11\n%s\n 1: %s C r-----\n".formatted(otherDevice, line));

    assertThat(run("stub false; read_drbd_state; show")).isEqualTo("0 " + state);
    assertThat(directory.resolve("calls")).doesNotExist();
  }

  @Test
  void version9IsQueried() throws IOException {
    Files.writeString(directory.resolve("proc-drbd"), "version: 9.2.1\n");
    Files.writeString(
        directory.resolve("events"),
        """
        exists resource name:pgsql role:Primary suspended:no
        exists connection name:pgsql peer-node-id:1 conn-name:bob connection:Connected role:Secondary
        exists device name:pgsql volume:0 minor:1 disk:UpToDate client:no
        exists peer-device name:pgsql peer-node-id:1 volume:0 replication:SyncSource peer-disk:Inconsistent
        exists -
        """);

    assertThat(run("stub 'cat events'; read_drbd_state; show"))
        .isEqualTo("0 Primary UpToDate Connected SyncSource Secondary Inconsistent");
  }

  @Test
  void aQueryTellsSilenceFromAResourceThatIsDown() {
    assertThat(run("stub 'echo exists -'; role=Primary; query_drbd timeout 30; show"))
        .isEqualTo("0 " + NOTHING);
    assertThat(run("stub 'exec sleep 30'; role=Primary; query_drbd timeout 0.1; show"))
        .isEqualTo("124 " + NOTHING);
  }

  @Test
  void readingDoesNotLoadTheKernelModule() {
    assertThat(run("stub true; role=Primary; read_drbd_state; show")).isEqualTo("0 " + NOTHING);
    assertThat(directory.resolve("calls")).doesNotExist();
  }
}
