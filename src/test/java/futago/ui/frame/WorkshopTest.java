package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.practice.workshop.Exercise;
import futago.spec.PlatformName;
import java.nio.file.Files;
import java.time.Duration;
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

    window.click("#exercise-previous");
    assertThat(window.text("#exercise-obstacle")).contains("is protected against split brain");
    window.fire("#cluster-report");
    window.await(() -> Files.exists(home.resolve("shown")));
    assertThat(home.resolve("pgha.html")).content().contains("(simulation)", "You cut the network");
  }

  @Test
  void aRowSurvivesOnThe2014StackWhichHasNoProtection() throws Exception {
    WorkshopSteps steps = steps("row");
    SimulatedPair.openEquipped(window, PlatformName.EL6_HEARTBEAT);
    steps.build();
    steps.ownRowSurvives("It's mine, (really); 双子 %41 \\ \"ok\"");
    assertThat(window.text("#book-about")).contains("only this guest book");

    window.click("#tab-exercises");
    for (int skipped = 1; skipped < Exercise.values().length; skipped++) {
      window.fire("#exercise-skip");
    }
    assertThat(window.text("#exercise-obstacle")).contains("Today's stack");

    window.press(KeyCode.ALT, KeyCode.HOME);
    window.click("#enter-today");
    assertThat(window.says("#dialog", "Discard the simulation?")).isTrue();
  }

  @Test
  void aReplicationNetworkAndAWitnessAreAddedWithOneClickEach() throws Exception {
    WorkshopSteps steps = steps("protection");
    SimulatedPair.openEquipped(window, PlatformName.DEBIAN_COROSYNC);
    steps.build();
    window.press(KeyCode.CONTROL, KeyCode.DIGIT2);
    assertThat(window.has("#care-lab")).isTrue();
    steps.picture().accept("operations");
    steps.add("#add-replication-network");

    window.click("#tab-sql");
    window.click("#power-line");
    window.await(TIMEOUT, () -> window.has(".link-cut") || window.has(".link-waiting"));
    assertThat(steps.insert("while replication is cut")).isEqualTo("alice");
    assertThat(window.has("#book-bob")).isFalse();
    window.click("#power-line");

    window.click("#tab-exercises");
    for (int skipped = 1; skipped < Exercise.values().length; skipped++) {
      window.fire("#exercise-skip");
    }
    steps.protectedCut("#add-witness");
  }
}
