package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.ui.ScriptedRuns;
import futago.ui.UiFixture;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Checks for memory leaks: a closed cluster or form must be garbage collected.
@Tag("medium")
class ClosedClusterTest extends WindowFixture {
  private static boolean isHeld(WeakReference<?> reference) {
    return reference.get() != null;
  }

  private void isForgotten(List<? extends WeakReference<?>> references) {
    assertThat(references).allMatch(ClosedClusterTest::isHeld);
    window.on(() -> {
      window.frame().closeCluster();
      window.frame().home();
    });
    Instant deadline = Instant.now().plus(Duration.ofSeconds(20));
    while (references.stream().anyMatch(ClosedClusterTest::isHeld)
        && Instant.now().isBefore(deadline)) {
      System.gc();
      // The rendering threads release what they last drew only with the next frame.
      window.settle();
    }
    assertThat(references).noneMatch(ClosedClusterTest::isHeld);
  }

  private List<WeakReference<?>> openedAndLookedAt() {
    // Use a separate plan and runs, because the fixture keeps references to its own.
    var plan = UiFixture.plan();
    window.begin(plan, new ScriptedRuns(plan));
    for (ClusterPage side : ClusterPage.values()) {
      window.turnTo(side);
      window.settle();
    }
    window.speak(Locale.JAPANESE);
    return window.ask(() -> {
      ClusterController place = window.frame().cluster().orElseThrow();
      return List.of(
          new WeakReference<>(window.work()),
          new WeakReference<>(place),
          new WeakReference<>(place.view()),
          new WeakReference<>(place.drillView()));
    });
  }

  @Test
  void aClusterThatIsClosedIsForgotten() {
    isForgotten(openedAndLookedAt());
  }

  @Test
  void aFormThatIsLeftIsForgotten() {
    window.click("#enter-hosts");
    isForgotten(
        List.of(
            window.ask(() -> new WeakReference<>(window.frame().node().lookup(".connect-view")))));
  }
}
