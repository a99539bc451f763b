package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.engine.RunOutcome;
import futago.resilience.SimulatedLock;
import futago.simulator.Simulation;
import futago.spec.PlatformName;
import java.nio.file.Path;
import java.time.Duration;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests how the GUI handles another user's lock on a node. It shows the owner, host, start time
/// and idle time. A stale lock can be broken with a confirmation token; an active lock cannot.
@Tag("slow")
@Timeout(300)
class LockWindowTest {
  private static final Duration LONG = Duration.ofMinutes(2);

  @TempDir private Path home;

  private void withLockOf(Duration ago, Scene scene) throws Exception {
    try (var window = TestWindow.open(home)) {
      Simulation simulation = SimulatedPair.open(window, PlatformName.DEBIAN_COROSYNC, 60);
      SimulatedLock.takenByCarol(simulation, ago);
      window.fire("#run-stage");
      window.await(LONG, () -> window.has("#conflict-card"));
      scene.play(window, simulation);
    }
  }

  private interface Scene {
    void play(TestWindow window, Simulation simulation) throws Exception;
  }

  @Test
  void aStaleOneIsTakenOverByItsWordAndTheRunGoesOn() throws Exception {
    withLockOf(
        Duration.ofHours(30),
        (window, simulation) -> {
          assertThat(window.words("#conflict-card"))
              .anySatisfy(words ->
                  assertThat(words)
                      .contains("carol@far-away")
                      .contains("alice is locked by")
                      .contains("2026-01-02T03:04:05Z")
                      .containsPattern("inactive for 1[01][0-9,]{4,6} s")
                      .contains("break the lock here")
                      .doesNotContain("--take-over-lock"));
          Button go = window.part(Button.class, "#conflict-go");
          TextField word = window.part(TextField.class, "#conflict-word");
          assertThat(go.isDisabled()).isTrue();
          window.on(() -> word.setText("bob:lock"));
          assertThat(go.isDisabled()).isTrue();
          assertThat(SimulatedLock.isOn(simulation, "alice")).isTrue();
          assertThat(SimulatedLock.isOn(simulation, "bob")).isFalse();

          window.on(() -> word.setText("alice:lock"));
          assertThat(go.isDisabled()).isFalse();
          window.on(go::fire);

          window.await(LONG, () -> !window.has("#conflict-card") && !window.work().isBusy());
          assertThat(window.work().run().outcome().get()).containsInstanceOf(RunOutcome.Done.class);
          assertThat(SimulatedLock.isOn(simulation, "alice")).isFalse();
          assertThat(SimulatedLock.isOn(simulation, "bob")).isFalse();
        });
  }

  @Test
  void whoIsAtWorkCanOnlyBeWaitedFor() throws Exception {
    // Date the lock in the future so that it stays active: node clocks run 60 times faster.
    withLockOf(
        Duration.ofDays(-1),
        (window, simulation) -> {
          assertThat(window.words("#conflict-card"))
              .anyMatch(words -> words.contains("alice is locked by carol@far-away"));
          assertThat(window.exists("#conflict-word")).isFalse();
          assertThat(window.exists("#conflict-go")).isFalse();
          assertThat(SimulatedLock.isOn(simulation, "alice")).isTrue();
          assertThat(SimulatedLock.isOn(simulation, "bob")).isFalse();
        });
  }
}
