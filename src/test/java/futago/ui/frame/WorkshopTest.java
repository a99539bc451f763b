package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.engine.StepId;
import futago.practice.workshop.Exercise;
import futago.spec.PlatformName;
import futago.ui.workshop.GuestBookModel;
import java.nio.file.Files;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import javafx.application.Platform;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The workshop in a simulation, as a participant does it.
@Tag("slow")
class WorkshopTest extends WindowFixture {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private WorkshopSteps steps(String series) {
    return new WorkshopSteps(window, TIMEOUT, new PictureSeries(window, series));
  }

  @Test
  void allSixExercisesRunOnTodaysStack() throws Exception {
    WorkshopSteps steps = steps("exercises");
    SimulatedPair.openEquipped(window, PlatformName.DEBIAN_COROSYNC);
    steps.build();
    window.click("#start-exercises");
    steps.allExercises();

    window.fire("#exercise-again");
    new Participant(window, TIMEOUT).select(Exercise.REPAIR);
    assertThat(window.text("#exercise-obstacle")).contains("cannot have a split brain");
    window.fire("#cluster-report");
    window.await(() -> Files.exists(home.resolve("pgha.html")));
    assertThat(home.resolve("pgha.html"))
        .content()
        .contains("(simulation)", "You cut the network", "1 guest book row was lost", " fenced ");
  }

  @Test
  void aLostRowIsLoggedEvenIfTheNextExerciseIsSelectedAtOnce() throws Exception {
    WorkshopSteps steps = steps("loss");
    SimulatedPair.openEquipped(window, PlatformName.DEBIAN_COROSYNC);
    steps.build();
    window.click("#tab-sql");
    String active = steps.insert("soon lost");
    window.click("#tab-events");
    OpenCluster cluster = window.ask(() -> window.frame().opened().get().orElseThrow());
    var forgotten = new AtomicBoolean();
    window.on(() -> {
      GuestBookModel model = cluster.workshop().workshop().orElseThrow().guestBook();
      Runnable selectNextExercise =
          () -> {
            model.forgetLost();
            forgotten.set(true);
          };
      model
          .state()
          .subscribe(book -> {
            if (!book.lost().isEmpty()) {
              Platform.runLater(selectNextExercise);
            }
          });
    });

    cluster.practice().orElseThrow().hosts().simulatedGuestBook().orElseThrow().clear(active);

    window.await(TIMEOUT, forgotten::get);
    assertThat(window.words("#cluster-events")).containsOnlyOnce("1 guest book row was lost");
  }

  @Test
  void aRowSurvivesOnThe2014StackWhichHasNoProtection() throws Exception {
    WorkshopSteps steps = steps("row");
    SimulatedPair.openEquipped(window, PlatformName.EL6_HEARTBEAT);
    steps.build();
    steps.ownRowSurvives("It's mine, (really); 双子 %41 \\ \"ok\"");
    assertThat(window.text("#book-survived")).contains("written on alice");
    assertThat(window.text("#book-statements"))
        .contains("INSERT INTO futago_guestbook", "'It''s mine");
    window.write("#book-message", "select * from futago_guestbook;");
    window.fire("#book-insert");
    assertThat(window.has("#book-sql-hint")).isTrue();
    steps.insert("Select a seat, everyone");
    assertThat(window.says("#guest-book", "select *")).isFalse();

    window.click("#tab-exercises");
    window.draw();
    for (int skipped = 1; skipped < Exercise.values().length; skipped++) {
      window.fire("#exercise-skip");
    }
    assertThat(window.text("#exercise-obstacle")).contains("needs today's stack");

    window.fire("#exercise-todays-stack");
    assertThat(window.says("#dialog", "Discard the simulation?")).isTrue();
  }

  @Test
  void aReplicationNetworkAndAWitnessAreAddedWithOneClickEach() throws Exception {
    WorkshopSteps steps = steps("protection");
    SimulatedPair.openEquipped(window, PlatformName.DEBIAN_COROSYNC);
    steps.build();
    window.press(KeyCode.CONTROL, KeyCode.DIGIT3);
    assertThat(window.words("#row-backups")).contains("Not simulated");
    window.fire("#operations-protection");
    steps.picture().accept("operations");
    steps.add("#add-replication-network");

    window.click("#tab-sql");
    window.click("#power-line");
    window.await(
        TIMEOUT, () -> window.has("#drbd-link.interrupted") && window.has("#replication-network"));
    assertThat(steps.insert("while replication is cut")).isEqualTo("alice");
    assertThat(window.has("#book-bob")).isFalse();
    window.click("#power-line");

    window.click("#tab-exercises");
    window.draw();
    for (int skipped = 1; skipped < Exercise.values().length; skipped++) {
      window.fire("#exercise-skip");
    }
    steps.protectedCut("#add-witness");
  }

  @Test
  void aWrongMoveIsNamedWithTheWayBack() throws Exception {
    WorkshopSteps steps = steps("mistake");
    SimulatedPair.openEquipped(window, PlatformName.DEBIAN_COROSYNC);
    steps.build();
    var participant = new Participant(window, TIMEOUT);
    participant.select(Exercise.POWER_LOSS);
    window.fire("#predict-0");
    window.await(TIMEOUT, () -> window.says("#exercise", "Step 1 of 4"));
    steps.insert("before the mistake");
    window.await(TIMEOUT, () -> window.says("#exercise", "Power off alice"));

    window.fire("#power-bob");
    window.await(() -> window.has("#exercise-mistake"));
    assertThat(window.text("#exercise-mistake")).startsWith("That was the standby");
    assertThat(window.text("#exercise-task")).isEqualTo("Click \"Power on bob\" first.");

    window.fire("#power-alice");
    window.await(() -> window.has("#writes-blocked") && window.says("#node-alice", "Powered off"));
    assertThat(window.text("#outage-words")).isEqualTo("Clients cannot write");
    steps.picture().accept("both-off");

    participant.finish();
    assertThat(window.text("#exercise-result")).contains("The row survives");
  }

  @Test
  void theClusterPageShowsABuildAsProgress() throws Exception {
    SimulatedPair.openEquipped(window, PlatformName.DEBIAN_COROSYNC);
    window.on(() -> window.work().runThrough(StepId.of("drbd.initial-sync")));
    window.await(TIMEOUT, window::isReady);

    window.turnTo(ClusterPage.CLUSTER);
    window.await(() -> window.has("#node-alice"));

    assertThat(window.text(".now-what")).startsWith("Being built");
    assertThat(window.has("#action-switchover.unavailable")).isTrue();
    assertThat(window.has("#writes-blocked")).isFalse();
    assertThat(window.isOn("#power-alice")).isFalse();
  }
}
