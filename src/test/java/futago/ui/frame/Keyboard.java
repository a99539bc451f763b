package futago.ui.frame;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javafx.event.EventHandler;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.robot.Robot;
import javafx.stage.Stage;
import org.testfx.util.WaitForAsyncUtils;

/// Sends key presses to a window.
final class Keyboard {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  /// How long to wait for key releases, which never arrive if the window has lost the focus.
  private static final Duration FOCUS = Duration.ofSeconds(2);

  private Keyboard() {}

  /// Presses and releases the keys in one task, because a busy display would auto-repeat a held
  /// key. Returns when the window has received the releases, or after `FOCUS`.
  static void press(Stage stage, KeyCode... keys) {
    var seen = new AtomicInteger();
    EventHandler<KeyEvent> counting = _ -> seen.incrementAndGet();
    WaitForAsyncUtils.waitForAsyncFx(
        TIMEOUT.toMillis(),
        () -> {
          stage.addEventFilter(KeyEvent.KEY_RELEASED, counting);
          var robot = new Robot();
          List<KeyCode> down = List.of(keys);
          down.forEach(robot::keyPress);
          down.reversed().forEach(robot::keyRelease);
        });
    Instant deadline = Instant.now().plus(FOCUS);
    while (seen.get() < keys.length && Instant.now().isBefore(deadline)) {
      WaitForAsyncUtils.waitForFxEvents();
    }
    WaitForAsyncUtils.waitForAsyncFx(
        TIMEOUT.toMillis(), () -> stage.removeEventFilter(KeyEvent.KEY_RELEASED, counting));
  }
}
