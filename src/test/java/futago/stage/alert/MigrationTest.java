package futago.stage.alert;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the migration of state stored by the earlier alert program (commits 20cab83b to 02821d5b).
class MigrationTest {
  @TempDir private Path directory;

  @Test
  void waitingMessagesAreDeliveredAndOpenProblemsAreResolved() throws Exception {
    String fields =
        "\"alerts\": [{\"mail\": \"a@example.com, b@example.com\", \"by\": \"127.0.0.1\"}]";
    String channel = AlertExample.spec(fields).alerts().channels().getFirst().id();
    var cluster = new AlertCluster(directory, fields);
    AlertNode alice = cluster.alice;
    alice.write(
        "old/ledger",
        """
        =\t2\t0\t0\t0\t0\talice\t-\t-
        =service\t1799999000\t1799999000\t0\t39\t1800085460\t1800006260\t39\tbob is not a member of the cluster, so it cannot take over.
        =root-alice\t1799999000\t1799999000\t0\t30\t1800085460\t1800006260\t30\tThe disk / on alice is 91 % full.
        =clock\t1799999990\t1799999990\t0\t0\t0\t0\t20\tNot reported yet.
        """);
    alice.write("old/ways/" + channel, "fails\t1799999060\talerts.cause.away\tcurl 7, 000\n");
    alice.write("old/outbox/" + channel + ".000000002", "39\n1799999990\nAn old message.\n");
    alice.run(
        "tar -cf \"$SAVED_STATE\" -C \"$here/old\" ledger ways outbox; cd /; rm -r"
            + " \"$RUN_DIRECTORY\"");
    alice.run("migrate; migrate; wait");
    alice.dies();
    assertThat(alice.run("print_state"))
        .contains("way\t" + channel + "\tfails\t1799999060\talerts.cause.away");

    alice.write(
        "run/futago-alert/data.found", "disk:root-alice\t30\t0\talerts.disk\talice\t/\t91\n");
    cluster.shows("healthy");
    cluster.checks("ok true ok", "ok false ok");
    assertThat(cluster.after(0))
        .map(AlertCluster.Sent::text)
        .containsExactly("An old message.", "An old message.");
    assertThat(cluster.after(10, 10, 20, 10, 600))
        .hasSize(2)
        .allSatisfy(sent ->
            assertThat(sent.text())
                .startsWith("Resolved: ")
                .contains("This is over: bob is not a member", "Also: The disk / on alice"));
  }
}
