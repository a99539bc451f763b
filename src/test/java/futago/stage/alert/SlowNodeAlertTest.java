package futago.stage.alert;

import static futago.stage.alert.AlertCluster.only;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the alerts of nodes that are busy, or on which a program hangs.
@Tag("slow")
class SlowNodeAlertTest {
  private static final String NO_ANSWER = "no-answer false ok";

  @TempDir private Path directory;
  private AlertCluster cluster;

  @BeforeEach
  void healthyCluster() throws Exception {
    cluster = new AlertCluster(directory).healthy();
  }

  @Test
  void aNodeWhosePacemakerHangsDoesNotSilenceTheCluster() throws Exception {
    cluster.bob.flag("crm_mon.hangs", true);
    assertThat(only(cluster.after(10, 60, 60)))
        .startsWith("Pacemaker on bob is not responding to queries");
    cluster.checks("no-answer true ok", NO_ANSWER);
    assertThat(only(cluster.after(10, 80))).startsWith("The database is down");
  }

  @Test
  void timeoutsOnBusyNodesAreOneMessageAboutTheLoad() throws Exception {
    var sent = new ArrayList<AlertCluster.Sent>();
    for (int minute = 0; minute < 20; minute++) {
      cluster.bob.run("note_load bob");
      cluster.bob.flag("crm_mon.hangs", minute % 5 != 0);
      cluster.bob.flag("crm_simulate.hangs", true);
      sent.addAll(cluster.after(60));
    }

    assertThat(only(sent)).startsWith("The CPUs of bob have been fully used");
  }

  @Test
  void busyNodesThatDoNotHearEachOtherReportTheLoadOnce() throws Exception {
    cluster.flag("partitioned", true);
    cluster.alice.flag("crm_mon.hangs", true);
    cluster.bob.flag("crm_mon.hangs", true);
    var sent = new ArrayList<AlertCluster.Sent>();
    for (int minute = 0; minute < 8; minute++) {
      cluster.alice.run("note_load $NODE");
      cluster.bob.run("note_load $NODE");
      sent.addAll(cluster.after(60));
    }

    assertThat(only(sent)).startsWith("The CPUs of alice");
  }

  @Test
  void loadExcusesNeitherTheIdlePeerNorATimeoutOfHours() throws Exception {
    cluster.bob.flag("crm_mon.hangs", true);
    assertThat(only(whileBusy(cluster.alice, 4))).startsWith("Pacemaker on bob is not responding");
    cluster.bob.flag("crm_mon.hangs", false);
    assertThat(only(cluster.after(10, 60, 60))).startsWith("Resolved");

    cluster.bob.flag("crm_mon.hangs", true);
    assertThat(whileBusy(cluster.bob, 70))
        .map(AlertCluster.Sent::text)
        .satisfiesExactly(
            text -> assertThat(text).startsWith("The CPUs of bob"),
            text -> assertThat(text).startsWith("Pacemaker on bob is not responding"));
  }

  private List<AlertCluster.Sent> whileBusy(AlertNode node, int rounds) throws Exception {
    var sent = new ArrayList<AlertCluster.Sent>();
    for (int round = 0; round < rounds; round++) {
      node.run("note_load $NODE");
      sent.addAll(cluster.after(110));
    }
    return sent;
  }

  @Test
  void aSlowCheckDoesNotReportANodeThatIsBack() throws Exception {
    cluster.power(cluster.bob, false);
    cluster.shows("offline-bob");
    assertThat(only(cluster.after(10, 60))).startsWith("bob is offline");
    cluster.alice.define("run_check() { :; }");
    cluster.power(cluster.bob, true);
    cluster.shows("healthy");
    cluster.checks("ok true ok", "ok false ok");
    assertThat(only(cluster.during(100))).startsWith("Resolved");

    cluster.alice.define("");

    assertThat(cluster.during(200)).isEmpty();
  }

  @Test
  void aTimeoutOfTheActiveNodesOwnCheckIsNoOutage() throws Exception {
    cluster.checks("no-answer true ok", "ok false ok");
    assertThat(cluster.after(10, 15)).isEmpty();

    cluster.checks("ok true ok", "ok false ok");

    assertThat(cluster.during(150)).isEmpty();
  }

  @Test
  void thePeerStepsInForAHungProgram() throws Exception {
    cluster.bob.define("step() { :; }");
    cluster.checks("no-answer true ok", NO_ANSWER);
    assertThat(only(cluster.after(10, 80, 60))).contains("Act now", "Sent by alice");
  }

  @Test
  void aCheckThatNeverFinishesIsReported() throws Exception {
    cluster.alice.run("echo $uptime >data.running");
    assertThat(only(cluster.after(200, 120)))
        .startsWith("The futago-alert check \"data\" has been hanging on alice");
  }

  @Test
  void aTimeoutOfDrbdadmIsNotReportedAsDrbdBeingDown() throws Exception {
    cluster.alice.flag("drbdadm.hangs", true);
    assertThat(cluster.after(10, 60, 60, 600)).isEmpty();
    cluster.alice.flag("drbdadm.hangs", false);
    cluster.alice.write("proc/drbd", "");
    cluster.alice.define("drbdadm() { return 20; }");
    assertThat(cluster.after(10, 600)).isEmpty();
    cluster.alice.define("");
    cluster.alice.write("cstate", "");
    assertThat(only(cluster.after(10, 60))).startsWith("DRBD is down on alice");
  }
}
