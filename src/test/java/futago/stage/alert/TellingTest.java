package futago.stage.alert;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.Situation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What two nodes tell, and when, while a cluster goes through states that were captured.
@Tag("slow")
class TellingTest {
  private static final int DAY = 86_400;
  private static final String HOOK = "\"alerts\": {\"webhook\": \"http://127.0.0.1/hook\"}";

  @TempDir private Path directory;
  private final List<AlertNode> living = new ArrayList<>();
  private AlertNode alice;
  private AlertNode bob;
  private long now = 1_800_000_000;

  @BeforeEach
  void allIsWell() throws Exception {
    alice = new AlertNode(directory, "alice").install(AlertExample.spec(HOOK));
    bob = new AlertNode(directory, "bob").install(AlertExample.spec(HOOK));
    living.addAll(List.of(alice, bob));
    is("healthy");
    assertThat(after(0, 10)).isEmpty();
  }

  @Test
  void aDeadStandbyIsToldAfterAMinuteADayAndAWeekAndWhenItIsBack() throws Exception {
    dies(bob);
    is("offline-bob");
    assertThat(after(10, 50)).isEmpty();
    assertThat(after(10))
        .containsExactly(
            """
            bob is not a member of the cluster, so it cannot take over.
            To do today: Switch bob on, and start the cluster there ("systemctl start corosync pacemaker").

            The database runs on alice.

            From alice of the cluster pgha, 2027-01-15 08:01 UTC. Futago shows more.
            """);
    assertThat(after(10, DAY - 20)).isEmpty();
    assertThat(after(10))
        .singleElement()
        .asString()
        .startsWith("Still so, since 2027-01-15 08:00 UTC: bob is not");
    assertThat(after(DAY, 5 * DAY)).isEmpty();
    assertThat(after(DAY)).hasSize(1);
    living.add(bob);
    is("drbd-syncing", "both: mirrored");
    assertThat(after(10, 60, 600)).isEmpty();
    is("healthy");
    assertThat(after(10, 10, 10, 10, 60))
        .singleElement()
        .asString()
        .startsWith("Mended: bob is not a member");
  }

  @Test
  void theNodeThatIsLeftGoesOnWhereTheOtherHasStopped() throws Exception {
    is("healthy", "both: maintenance-mode=\"false\" -> maintenance-mode=\"true\"");
    assertThat(after(10, 60)).singleElement().asString().contains("maintenance mode", "From bob");
    after(10);
    dies(bob);
    assertThat(after(10, 60, 60)).isEmpty();
    is("healthy");
    assertThat(after(10, 20))
        .singleElement()
        .asString()
        .startsWith("Mended: The cluster is in maintenance");
    living.add(bob);
    is("healthy");
    assertThat(after(10, 20, 60)).isEmpty();
  }

  @Test
  void aFailoverIsOneMessageAndItsEndAnother() throws Exception {
    dies(alice);
    is("offline-bob", "bob: mirrored");
    assertThat(after(10, 20, 20, 20, 20))
        .singleElement()
        .asString()
        .contains(
            "alice is not a member", "has moved from alice to bob", "runs on bob", "From bob");
    living.add(alice);
    Files.createFile(directory.resolve("answers"));
    alice.write("crm_mon.xml", "");
    assertThat(after(10, 60, 60)).isEmpty();
    is("healthy", "both: mirrored");
    assertThat(after(10, 20, 20, 60)).singleElement().asString().startsWith("Mended: alice is not");
  }

  @Test
  void whatMendsItselfWithinAMinuteIsToldAsMended() throws Exception {
    is("replication-cut");
    assertThat(after(10, 40)).isEmpty();
    is("healthy");
    assertThat(after(10, 20, 60))
        .singleElement()
        .asString()
        .startsWith("Mended by itself: DRBD on");
  }

  @Test
  void aDatabaseThatWasStartedAgainIsNewsOnce() throws Exception {
    is(
        "healthy",
        "both: <status -> <failures><failure op_key=\"pgsql_monitor_1000\" node=\"alice\""
            + " exitstatus=\"not running\" call=\"50\" task=\"monitor\"/></failures><status");
    assertThat(after(10, 20, 60, DAY))
        .singleElement()
        .asString()
        .startsWith("pgsql: monitor on alice failed: not running.");
  }

  @Test
  void whatBecomesGraverIsToldAgain() throws Exception {
    is("standby-bob");
    assertThat(after(10, 60)).singleElement().asString().contains("To do today");
    is("wanted-stopped");
    assertThat(after(10, 50)).isEmpty();
    assertThat(after(10))
        .singleElement()
        .asString()
        .contains("To do at once", "the database is down");
  }

  @Test
  void eachSwitchoverIsOneMessage() throws Exception {
    is("moving-demoted");
    assertThat(after(10, 10)).isEmpty();
    is("healthy", "both: mirrored");
    assertThat(after(10, 10, 10, 10, 60))
        .singleElement()
        .asString()
        .startsWith("The database has moved from alice to bob.\nNothing to do");
  }

  @Test
  void aLinkThatComesAndGoesAllDayIsNoFlood() throws Exception {
    dies(bob);
    var told = new ArrayList<String>();
    for (int time = 0; time < 24; time++) {
      is("replication-cut");
      told.addAll(after(10, 890));
      is("healthy");
      told.addAll(after(10, 890));
    }
    assertThat(told).hasSizeBetween(10, 17);
    told.addAll(after(3600));
    assertThat(told.getLast()).startsWith("Mended");
  }

  @Test
  void whatCannotBeSeenForAWhileIsNotMended() throws Exception {
    bob.write("run/futago-alert/data.seen", "root-bob\t30\t0\talerts.disk\tbob\t/\t91\n");
    assertThat(after(10, 10, 60))
        .singleElement()
        .asString()
        .startsWith("The disk / on bob is 91 % full.");
    dies(bob);
    assertThat(after(10, 60, 60)).isEmpty();
  }

  @Test
  void aNodeThatCannotDeliverLeavesItToTheOther() throws Exception {
    for (AlertNode stuck : List.of(alice, bob)) {
      stuck.write(
          "run/futago-alert/others.seen",
          "way-1\t30\t0\talerts.unsent\tx\tx\tx\talerts.cause.away\t7\n");
      assertThat(after(10, 10, 60, 10))
          .singleElement()
          .asString()
          .contains("cannot be reached (7)")
          .doesNotContain("From " + stuck.name());
      stuck.write("run/futago-alert/others.seen", "way-1\t0\t0\n");
      assertThat(after(10, 10, 20, 10)).singleElement().asString().startsWith("Mended");
    }
  }

  @Test
  void inJapanese() throws Exception {
    alice.install(AlertExample.spec(HOOK + ", \"language\": \"ja\""));
    dies(bob);
    is("offline-bob");
    assertThat(after(10, 60))
        .singleElement()
        .asString()
        .contains("今日中に: bob", "クラスタ pgha の alice より");
  }

  private void dies(AlertNode node) throws Exception {
    node.dies();
    living.remove(node);
  }

  private void is(String state, String... changes) throws Exception {
    for (AlertNode node : living) {
      node.shows(
          Situation.of(
              Stream.concat(Stream.of("pacemaker-2.1.5 " + state), Stream.of(changes)).toList()));
    }
  }

  /// A round of the living nodes after each of these pauses, in seconds; gives their messages.
  private List<String> after(int... pauses) throws Exception {
    var told = new ArrayList<String>();
    for (int pause : pauses) {
      now += pause;
      Files.writeString(directory.resolve("now"), Long.toString(now));
      for (AlertNode node : living) {
        node.run("round");
        told.addAll(node.sent());
      }
    }
    return told;
  }
}
