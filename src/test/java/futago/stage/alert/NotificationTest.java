package futago.stage.alert;

import static futago.stage.alert.AlertCluster.only;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests which alerts the two nodes send, and when.
@Tag("slow")
class NotificationTest {
  private static final int DAY = 86_400;
  private static final String UP = "ok true ok";
  private static final String STANDBY = "ok false ok";
  private static final String NO_ANSWER = "no-answer false ok";
  private static final String RESTARTED =
      "both: <status -> <failures><failure op_key=\"pgsql_monitor_1000\" node=\"alice\""
          + " exitstatus=\"not running\" call=\"50\" task=\"monitor\"/></failures><status";

  @TempDir private Path directory;
  private AlertCluster cluster;

  @BeforeEach
  void healthyCluster() throws Exception {
    cluster = new AlertCluster(directory).healthy();
  }

  @Test
  void remindsAfterADayAndThenWeekly() throws Exception {
    bobDies();
    assertThat(cluster.after(DAY - 20)).isEmpty();
    assertThat(only(cluster.after(20)))
        .startsWith("Unresolved since 2027-01-15 08:00:20 UTC: bob is offline");
    assertThat(cluster.after(DAY, 5 * DAY)).isEmpty();
    assertThat(cluster.after(DAY)).hasSize(1);

    cluster.power(cluster.bob, true);
    cluster.shows("healthy");
    cluster.checks(UP, STANDBY);
    assertThat(only(cluster.during(100)))
        .startsWith("Resolved: the database is running on alice, and bob would take over again.");
  }

  @Test
  void everyOutageIsReportedWhileANodeIsAway() throws Exception {
    bobDies();
    for (int outage = 0; outage < 7; outage++) {
      cluster.checks("no-answer true ok", "");
      assertThat(only(cluster.after(10, 80)))
          .startsWith("The database is down")
          .contains("Also: bob is offline");
      cluster.checks(UP, "");
      assertThat(only(cluster.after(10, 20)))
          .startsWith("The database is accepting writes again.")
          .doesNotContain("Resolved")
          .contains("Also: bob is offline");
    }
  }

  @Test
  void aSplitBrainAfterAPartitionIsReported() throws Exception {
    cluster.flag("partitioned", true);
    cluster.shows("offline-bob", "bob: mirrored");
    cluster.checks(UP, UP);
    assertThat(cluster.after(10, 60)).hasSize(2);

    cluster.flag("partitioned", false);
    cluster.shows("healthy", "both: cs:Connected -> cs:StandAlone");
    cluster.checks(UP, STANDBY);
    cluster.bob.write(
        "kernel-log", "block drbd0: Split-Brain detected but unresolved, dropping connection!");

    assertThat(cluster.during(90))
        .anyMatch(sent -> sent.isUrgent() && sent.text().startsWith("DRBD split brain"));
  }

  @Test
  void aDiskThatFailsDuringAResynchronizationIsReported() throws Exception {
    bobDies();
    cluster.power(cluster.bob, true);
    cluster.shows("drbd-syncing", "both: mirrored");
    cluster.checks(UP, STANDBY);
    cluster.during(40);

    cluster.alice.write("dstate", "Diskless/Inconsistent");
    assertThat(only(cluster.during(80))).contains("alice", "Diskless", "Act today");
  }

  @ParameterizedTest
  @CsvSource({
    "ok true lost, no-answer false ok, The database is down",
    "rejected true ok, rejected false ok, The database is rejecting new connections",
    "read-only true ok, ok false ok, Clients cannot write: the database is read-only",
    "stalled true ok, ok false ok, Clients cannot write: commits"
  })
  void whatClientsGetCountsMoreThanPacemaker(String ofAlice, String ofBob, String title)
      throws Exception {
    cluster.checks(ofAlice, ofBob);
    List<AlertCluster.Sent> sent = cluster.after(10, 20, 10, 50, 10);

    assertThat(only(sent)).startsWith(title);
    assertThat(sent.getFirst().isUrgent()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "hung, 100, true, The database is down: PostgreSQL at 192.168.137.201 is hung",
    "busy-lock, 30, true, New connections to 192.168.137.201 are waiting for a lock",
    "serving, 80, true, Clients might be unable to connect",
    "serving-others, 150, false, bob cannot reach the database port"
  })
  void theAgentsObservationNamesTheCause(String server, int seconds, boolean urgent, String title)
      throws Exception {
    cluster.alice.define("server_observation=" + server);
    cluster.checks(UP, "no-answer false ok");

    List<AlertCluster.Sent> sent = cluster.during(seconds);

    assertThat(only(sent)).startsWith(title);
    assertThat(sent.getFirst().isUrgent()).isEqualTo(urgent);
  }

  @Test
  void aStandbyThatCouldNotServeIsReportedUntilItCan() throws Exception {
    String warnings = "run/futago-health/readiness.warnings";
    cluster.bob.write(warnings, "warning\tunmet-locale\ttoday\tbob\tja_JP.UTF-8\tapp\n");
    assertThat(only(cluster.during(80)))
        .startsWith("bob is not ready to serve the database: the locale ja_JP.UTF-8 (app)");

    cluster.bob.write(warnings, "");
    assertThat(only(cluster.during(40)))
        .startsWith("Resolved: ")
        .contains("This is over: bob is not ready");
  }

  @Test
  void anOutageBetweenTwoRoundsIsReported() throws Exception {
    cluster.advance(40);
    cluster.alice.recovers(cluster.now() - 35, cluster.now());
    assertThat(only(cluster.during(150)))
        .startsWith(
            "Writes hung on alice. The database was back at 08:00, after 35 s without service.");
  }

  @Test
  void aRestartAndItsOutageAreOneMessage() throws Exception {
    cluster.advance(40);
    cluster.alice.recovers(cluster.now() - 35, cluster.now());
    cluster.shows("healthy", RESTARTED);

    assertThat(only(cluster.during(80))).contains("after 35 s", "PostgreSQL failed on alice.");
  }

  @Test
  void nothingIsResolvedWhileClientsCannotWrite() throws Exception {
    cluster.shows("standby-bob");
    assertThat(cluster.after(10, 60)).hasSize(1);
    cluster.shows("healthy");
    cluster.checks("no-answer true ok", NO_ANSWER);
    assertThat(only(cluster.after(10, 10, 10, 10, 60, 10, 600)))
        .startsWith("The database is down")
        .doesNotContain("Resolved");
  }

  @Test
  void aQuickFailoverIsOneMessageAndItsEndAnother() throws Exception {
    cluster.power(cluster.alice, false);
    cluster.shows("offline-bob", "bob: mirrored");
    cluster.bob.checks(NO_ANSWER, cluster.now());
    cluster.bob.logs(cluster.now() + 5, "cause node-lost alice");
    assertThat(cluster.after(10, 20)).isEmpty();
    cluster.bob.checks(UP, cluster.now());
    List<AlertCluster.Sent> sent = cluster.after(10, 20, 20, 20, 20);
    assertThat(only(sent))
        .startsWith(
            "alice failed at 08:00. bob took over after 30 s. alice is offline, so there is no"
                + " standby.")
        .contains("Act today", "is running on bob", "Sent by bob");
    assertThat(sent.getFirst().isUrgent()).isFalse();

    cluster.power(cluster.alice, true);
    cluster.alice.write("crm_mon.xml", "");
    cluster.checks(STANDBY, UP);
    cluster.flag("partitioned", true);
    assertThat(cluster.after(10, 60, 60)).isEmpty();
    cluster.flag("partitioned", false);
    cluster.shows("drbd-syncing");
    assertThat(cluster.after(10, 60, 60, 120)).as("while alice catches up").isEmpty();
    cluster.shows("healthy", "both: mirrored");
    assertThat(only(cluster.during(100)))
        .startsWith("Resolved: the database is running on bob, and alice would take over again.");
  }

  @Test
  void fencingIsNamedOnce() throws Exception {
    cluster.power(cluster.bob, false);
    cluster.shows("offline-bob", fenceEvent("reboot", "success"));
    assertThat(only(cluster.after(10, 20, 20, 20, 20)))
        .contains("alice fenced bob. The database kept running.");

    cluster.power(cluster.bob, true);
    cluster.checks(UP, STANDBY);
    cluster.shows("healthy", fenceEvent("reboot", "success"));
    assertThat(cluster.during(200)).noneMatch(sent -> sent.text().contains("fenced"));
  }

  @Test
  void aFailedAttemptAndUnfencingAreNotCalledFencing() throws Exception {
    cluster.shows("healthy", fenceEvent("reboot", "failed"), fenceEvent("on", "success"));
    assertThat(cluster.during(60)).isEmpty();
  }

  @Test
  void fencingFromBeforeTheBootIsNoNews() throws Exception {
    cluster.shows("healthy", fenceEvent("reboot", "success").replace("2027-", "2020-"));
    assertThat(cluster.during(120)).isEmpty();
  }

  private static String fenceEvent(String action, String status) {
    return ("both: <status -> <fence_history><fence_event action=\"%s\" target=\"bob\""
            + " status=\"%s\" completed=\"2027-01-15 08:00:10Z\"/></fence_history><status")
        .formatted(action, status);
  }

  @Test
  void aSwitchoverIsOneMessage() throws Exception {
    cluster.shows("moving-demoted");
    cluster.checks(NO_ANSWER, NO_ANSWER);
    cluster.bob.logs(cluster.now(), "cause switchover -");
    assertThat(cluster.after(5)).isEmpty();
    cluster.shows("healthy", "both: mirrored");
    cluster.checks(STANDBY, UP);
    assertThat(only(cluster.during(110)))
        .startsWith("Planned switchover from alice. bob took over at 08:00, after 5 s");
  }

  @Test
  void aRestartedDatabaseIsReportedOnce() throws Exception {
    cluster.shows("healthy", RESTARTED);
    assertThat(only(cluster.after(10, 20, 10, 60, DAY))).startsWith("PostgreSQL failed on alice.");
  }

  @Test
  void outagesThatEachEndByThemselvesAreUrgentWhenTheyFollowEachOther() throws Exception {
    cluster.checks("stalled true ok", STANDBY);
    assertThat(cluster.during(60)).isEmpty();
    cluster.checks(UP, STANDBY);
    assertThat(cluster.after(10)).isEmpty();

    cluster.checks("stalled true ok", STANDBY);

    assertThat(cluster.during(40)).singleElement().matches(AlertCluster.Sent::isUrgent);
  }

  @Test
  void aSecondFailureIsReportedAlthoughTheFirstWasNeverResolved() throws Exception {
    bobDies();
    cluster.power(cluster.bob, true);
    cluster.shows("drbd-syncing", "both: mirrored");
    cluster.checks(UP, STANDBY);
    assertThat(cluster.after(10, 300)).isEmpty();

    cluster.power(cluster.bob, false);
    cluster.shows("offline-bob");

    assertThat(only(cluster.during(90))).contains("bob is offline");
  }

  @Test
  void withoutAWitnessAStandbyThatIsCutOffDoesNotClaimAnOutage() throws Exception {
    cluster.flag("partitioned", true);
    cluster.alice.define("step() { :; }");
    cluster.shows("offline-bob", "bob: mirrored");
    cluster.checks(UP, NO_ANSWER);

    assertThat(cluster.during(120))
        .anyMatch(sent -> sent.text().startsWith("Clients might be unable to connect"))
        .noneMatch(sent -> sent.text().contains("The database is down"));
  }

  @Test
  void withoutAWitnessTheActiveNodeDoesNotClaimThatItIsTheOnlyOne() throws Exception {
    cluster.power(cluster.bob, false);
    cluster.shows("offline-bob");

    assertThat(only(cluster.during(120))).contains("alice cannot tell whether bob is off");
  }

  @Test
  void anIsolatedNodeReportsEachPossibleOutage() throws Exception {
    cluster.flag("partitioned", true);
    cluster.alice.define("step() { :; }");
    cluster.bob.write("crm_mon.xml", "");
    for (int outage = 0; outage < 2; outage++) {
      cluster.checks(UP, NO_ANSWER);
      List<AlertCluster.Sent> sent = cluster.after(10, 80);
      assertThat(only(sent)).startsWith("Clients might be unable to connect: bob gets no response");
      assertThat(sent.getFirst().isUrgent()).isTrue();
      cluster.checks(UP, STANDBY);
      assertThat(cluster.after(10, 600)).isEmpty();
    }
  }

  @Test
  void aStandbyThatTheSchedulerWouldNotUseIsReported() throws Exception {
    cluster.flag("banned", true);
    assertThat(only(cluster.after(60, 60)))
        .startsWith("bob cannot take over: Pacemaker would not start");
  }

  @Test
  void aNodeThatCannotDeliverLeavesItToItsPeer() throws Exception {
    cluster.bob.flag("offline", true);
    cluster.shows("standby-bob");
    assertThat(only(cluster.during(100))).contains("bob is in standby", "Sent by alice");
    assertThat(
            only(
                Stream.concat(cluster.round(600, "others").stream(), cluster.after(10).stream())
                    .toList()))
        .startsWith("bob has been unable to deliver")
        .contains(" since ");
  }

  @Test
  void theKeepaliveNeedsAWritableDatabaseAndAWorkingChannel(@TempDir Path other) throws Exception {
    cluster =
        new AlertCluster(
                other,
                AlertCluster.WEBHOOK.replace("}]", "}, {\"alive\": \"http://127.0.0.1/ping\"}]"))
            .healthy();
    cluster.after(120, 60, 60);
    assertThat(cluster.keepalives()).isEqualTo(3);

    cluster.alice.flag("offline", true);
    cluster.bob.flag("offline", true);
    cluster.checks("stalled true ok", STANDBY);
    cluster.after(120, 120, 60, 60);
    cluster.checks(UP, STANDBY);
    cluster.after(600, 10);
    long before = cluster.keepalives();
    assertThat(before).isBetween(3L, 4L);
    cluster.after(120, 120);
    assertThat(cluster.keepalives()).isEqualTo(before);

    cluster.bob.flag("offline", false);
    cluster.after(60, 10, 10);
    assertThat(cluster.keepalives()).isEqualTo(before + 1);
  }

  @Test
  void aMutedTopicIsNotSentButAnOutageIs(@TempDir Path other) throws Exception {
    cluster =
        new AlertCluster(
                other, AlertCluster.WEBHOOK + ", \"mute\": [\"node\"], \"language\": \"ja\"")
            .healthy();
    cluster.shows("standby-bob");
    assertThat(cluster.after(10, 60, 600)).isEmpty();
    cluster.checks("no-answer true ok", NO_ANSWER);
    assertThat(only(cluster.after(10, 80)))
        .startsWith("データベースは停止しています")
        .contains("至急対応: ")
        .doesNotContain("スタンバイ");
  }

  @Test
  void aWarningOfTheHealthServiceIsSent() throws Exception {
    cluster.alice.write(
        "run/futago-health/database.warnings", "warning\tslot\ttoday\told_replica\t4096\n");
    assertThat(only(cluster.after(10, 300)))
        .startsWith("The replication slot old_replica is retaining 4096 MiB");
  }

  @Test
  void anInvalidIndexIsReportedUntilItIsRebuilt() throws Exception {
    String warnings = "run/futago-health/configuration.warnings";
    cluster.alice.write(warnings, "warning\tinvalid-index\ttoday\tapp: public.by_name\n");
    assertThat(only(cluster.after(10, 300))).contains("public.by_name");

    cluster.alice.write(warnings, "");
    assertThat(only(cluster.after(10, 300, 3600))).startsWith("Resolved: ");
  }

  private void bobDies() throws Exception {
    cluster.power(cluster.bob, false);
    cluster.shows("offline-bob");
    assertThat(only(cluster.after(10, 60))).startsWith("bob is offline");
  }
}
