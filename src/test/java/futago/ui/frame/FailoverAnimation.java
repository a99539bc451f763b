package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.ui.GifFile;
import futago.ui.Picturing;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import javafx.scene.Parent;
import javafx.scene.image.WritableImage;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/// Records the README's animation: the talk's power cut in the simulation, at the speed that users
/// see. Run it with `mvn -q test -Dtest=FailoverAnimation`.
class FailoverAnimation extends WindowFixture {
  private static final Path FILE = Path.of("docs/failover.gif");
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final int WIDTH = 940;
  private static final int HEIGHT = 600;
  private static final Duration BETWEEN_FRAMES = Duration.ofMillis(250);
  private static final Duration LAST_FRAME = Duration.ofSeconds(3);

  @Test
  void record() throws Exception {
    var talk = new TalkSteps(window, TIMEOUT, () -> {});
    window.click("#enter-talk");
    window.await(TIMEOUT, () -> window.has("#talk"));
    while (!window.text("#talk-title").startsWith("We cut the power")) {
      talk.click();
    }

    // Encode afterward, because the failover does not wait.
    var frames = new ArrayList<WritableImage>();
    while (frames.size() < 6) {
      frames.add(frame());
    }
    window.press(KeyCode.PAGE_DOWN);
    Instant deadline = Instant.now().plus(TIMEOUT);
    while (window.has("#talk-hint.waiting")) {
      assertThat(Instant.now()).isBefore(deadline);
      frames.add(frame());
    }
    frames.add(frame());

    assertThat(talk.screen()).contains("bob took over", "0 rows lost");
    try (var gif = new GifFile(FILE)) {
      for (int i = 0; i < frames.size(); i++) {
        gif.add(frames.get(i), i == frames.size() - 1 ? LAST_FRAME : BETWEEN_FRAMES);
      }
    }
  }

  private WritableImage frame() {
    Instant next = Instant.now().plus(BETWEEN_FRAMES);
    WritableImage frame =
        window.ask(() -> {
          Parent root = window.frame().node();
          root.resize(WIDTH, HEIGHT);
          root.applyCss();
          root.layout();
          return Picturing.snapshot(root);
        });
    window.await(() -> Instant.now().isAfter(next));
    return frame;
  }
}
