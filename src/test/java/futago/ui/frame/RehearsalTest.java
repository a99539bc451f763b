package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.practice.workshop.Exercise;
import futago.spec.PlatformName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Rehearses the talk with random keys, and makes random wrong moves in the exercises. Afterward,
/// both must still work.
class RehearsalTest extends WindowFixture {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final int MOVES = 60;
  private static final int LONGEST_PAUSE_MILLIS = 700;
  private static final List<KeyCode> KEYS =
      List.of(KeyCode.PAGE_UP, KeyCode.HOME, KeyCode.ESCAPE, KeyCode.ESCAPE, KeyCode.F5);
  private static final List<String> BUTTONS =
      List.of(
          "#power-alice",
          "#power-bob",
          "#power-line",
          "#power-kill",
          "#action-switchover",
          "#action-yes",
          "#action-yes",
          "#predict-0",
          "#predict-1",
          "#exercise-do",
          "#exercise-skip",
          "#exercise-previous",
          "#add-fencing",
          "#add-witness",
          "#book-insert",
          "#book-insert-alice",
          "#book-insert-bob");

  private final List<String> done = new ArrayList<>();

  @Test
  @Tag("slow")
  void oneSeed() throws Exception {
    rehearse(1);
  }

  @ParameterizedTest
  @Tag("exhaustive")
  @ValueSource(longs = {2, 3, 4, 5})
  void furtherSeeds(long seed) throws Exception {
    rehearse(seed);
  }

  private void rehearse(long seed) throws Exception {
    var random = new SplittableRandom(seed);
    var talk = new TalkSteps(window, TIMEOUT, () -> {});
    var participant = new Participant(window, TIMEOUT);
    SimulatedPair.openEquipped(window, PlatformName.DEBIAN_COROSYNC);
    window.press(KeyCode.F5);
    while (!window.has("#diagram")) {
      talk.click();
    }
    try {
      misbehave(random);
      resumeTheTalk();
      talk.toTheEnd();

      misbehave(random);
      // Home may have started a new simulation, which the talk builds again.
      resumeTheTalk();
      talk.toTheEnd();
      window.on(() -> window.frame().presenting().set(false));
      for (Exercise exercise : Exercise.values()) {
        participant.select(exercise);
        participant.finish();
      }

      misbehave(random);
      resumeTheTalk();
      talk.wholePass(true);
    } catch (AssertionError e) {
      throw new AssertionError(e.getMessage() + "; seed " + seed + ", after " + done, e);
    }
  }

  private void resumeTheTalk() {
    window.press(KeyCode.SHIFT, KeyCode.F5);
    assertThat(window.has("#talk")).isTrue();
  }

  private void misbehave(SplittableRandom random) {
    for (int i = 0; i < MOVES; i++) {
      // Each move takes the same numbers, whatever is shown at that moment.
      int kind = random.nextInt(10);
      KeyCode key = KEYS.get(random.nextInt(KEYS.size()));
      int button = random.nextInt(Integer.MAX_VALUE);
      Instant next = Instant.now().plusMillis(random.nextInt(LONGEST_PAUSE_MILLIS));
      if (window.has("#talk")) {
        press(kind < 7 ? KeyCode.PAGE_DOWN : key);
      } else if (kind < 8 && window.has("#cluster-actions")) {
        window.on(() -> wrongMove(button));
      } else {
        press(kind == 8 ? KeyCode.ESCAPE : KeyCode.F5);
      }
      window.await(() -> Instant.now().isAfter(next));
    }
  }

  private void press(KeyCode key) {
    done.add(key.getName());
    window.press(key);
  }

  private void wrongMove(int choice) {
    window.fire("#tab-exercises");
    window.draw();
    List<String> possible =
        BUTTONS.stream().filter(button -> window.has(button) && window.isOn(button)).toList();
    if (!possible.isEmpty()) {
      done.add(possible.get(choice % possible.size()));
      window.fire(done.getLast());
    }
  }
}
