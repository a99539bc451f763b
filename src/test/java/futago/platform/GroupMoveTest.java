package futago.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The switchover script in a real shell, with a `crm_mon` that replays one status for each poll.
/// The group starts on alice.
@Timeout(60)
class GroupMoveTest {
  private static final String STAND_INS =
      """
      sleep() { :; }
      crm_attribute() { :; }
      crm_resource() {
        case $1 in
          -W) echo 'resource pgsql is running on: alice' ;;
          *) echo "$1" >>commands ;;
        esac
      }
      crm_mon() {
        set -- status.*
        cat "$1"
        [ $# = 1 ] || rm "$1"
      }
      """;
  private static final String STOPPED = "  * pgsql\t(ocf:heartbeat:pgsql):\t Stopped\n";
  private static final String FAILED = "  * pgsql start on bob returned 'error' at Mon Nov 23\n";

  @TempDir private Path directory;

  private static String startedOn(String node) {
    return "  * pgsql\t(ocf:heartbeat:pgsql):\t Started " + node + "\n";
  }

  private int move(int seconds, String... polls) throws Exception {
    for (int i = 0; i < polls.length; i++) {
      Files.writeString(directory.resolve("status." + i), polls[i]);
    }
    var argv =
        new ArrayList<>(
            new GroupMove(ManualCommands.COROSYNC, "")
                .run("group_pgsql", List.of("pgsql"), "bob", seconds)
                .argv());
    argv.set(2, STAND_INS + argv.get(2));
    int status =
        new ProcessBuilder(argv)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("output").toFile())
            .start()
            .waitFor();
    assertThat(directory.resolve("commands")).hasContent("--move\n--clear");
    return status;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        FAILED,
        "  * pgsql start on bob could not be executed (Timed Out) at Mon Nov 23\n",
        "  * pgsql_start_0 on bob 'error' (1): call=31, status='complete'\n",
        "    pgsql_start_0 (node=bob, call=51, rc=1, status=complete): unknown error\n",
        "  * drbd promote on bob returned 'error' at Mon Nov 23\n",
        "    drbd_pg:0_promote_0 (node=bob, call=103, rc=1, status=complete): unknown error\n"
      })
  void theGroupReturnsAsSoonAsItFailsToStart(String failure) throws Exception {
    assertThat(move(300, startedOn("alice"), STOPPED + failure, startedOn("alice") + failure))
        .isEqualTo(ClusterShell.MOVE_RETURNED);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "  * OFFLINE: [ bob ]\n",
        "  * Node bob: UNCLEAN (offline)\n",
        "Node bob (3f1c): UNCLEAN (offline)\n"
      })
  void theGroupReturnsAsSoonAsTheTargetIsLost(String node) throws Exception {
    assertThat(move(5, startedOn("alice"), node + STOPPED, node + startedOn("alice")))
        .isEqualTo(ClusterShell.MOVE_RETURNED);
  }

  @Test
  void aGroupThatStartsNowhereIsNotReportedAsReturned() throws Exception {
    assertThat(move(1, startedOn("alice"), STOPPED + FAILED))
        .isEqualTo(ClusterShell.MOVE_NOT_RETURNED);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "  * pgsql start on alice returned 'error'\n",
        "  * pgsql start on bobby returned 'error'\n",
        "  * Online: [ alice bob ]\n  * OFFLINE: [ bobby ]\n",
        "  * Node bobby: UNCLEAN (offline)\n",
        "  * fence_alice start on bob returned 'error'\n",
        "  * pgsql 1000ms-interval monitor on bob returned 'not running'\n"
      })
  void anUnrelatedFailureDoesNotEndTheMove(String failure) throws Exception {
    assertThat(move(300, startedOn("alice"), STOPPED + failure, startedOn("bob") + failure))
        .isZero();
  }

  @Test
  void aFailureFromBeforeTheMoveDoesNotEndIt() throws Exception {
    assertThat(move(300, startedOn("alice") + FAILED, STOPPED + FAILED, startedOn("bob"))).isZero();
  }
}
