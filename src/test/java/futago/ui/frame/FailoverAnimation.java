package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.ui.GifFile;
import futago.ui.Picturing;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.Parent;
import javafx.scene.image.WritableImage;
import org.junit.jupiter.api.Test;

/// Records the README's animation of a failover in the simulation, at the speed that users see. Run
/// it with `mvn -q test -Dtest=FailoverAnimation`.
class FailoverAnimation extends WindowFixture {
  private static final Path FILE = Path.of("docs/failover.gif");
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final int WIDTH = 1000;
  private static final int HEIGHT = 630;
  private static final Duration BRIEFLY = Duration.ofMillis(1100);
  private static final Duration LONG = Duration.ofSeconds(3);

  @Test
  void record() throws Exception {
    var steps = new WorkshopSteps(window, TIMEOUT, _ -> {});
    long begun = System.nanoTime();
    window.click("#enter-today");
    steps.build();
    window.click("#start-guest-book");
    steps.insert("Will this row survive?");
    window.await(TIMEOUT, () -> window.says("#now", "All is well"));
    // Encode afterward, because the failover does not wait.
    var frames = new ArrayList<>(List.of(frame()));
    window.fire("#power-alice");
    window.await(TIMEOUT, () -> window.says("#now", "The database is down"));
    frames.add(frame());
    while (!window.says("#guest-book", "Read from bob")) {
      String before = state();
      window.await(TIMEOUT, () -> !state().equals(before) && hasVirtualIpArrived());
      frames.add(frame());
    }
    System.out.printf(
        "From Home to the surviving row: %d s%n",
        Duration.ofNanos(System.nanoTime() - begun).toSeconds());
    window.await(TIMEOUT, () -> window.says("#now", "bob took over") && hasVirtualIpArrived());
    frames.add(frame());
    try (var gif = new GifFile(FILE)) {
      for (int i = 0; i < frames.size(); i++) {
        gif.add(frames.get(i), (i == 0 || i == frames.size() - 1) ? LONG : BRIEFLY);
      }
    }
    assertThat(window.words("#book-bob")).contains("Will this row survive?");
  }

  /// Whether the virtual IP has finished its move. It is small while no node has it.
  private boolean hasVirtualIpArrived() {
    return window.isInside("#virtual-ip.small", "#drbd-link")
        || window.isInside("#virtual-ip", "#node-alice")
        || window.isInside("#virtual-ip", "#node-bob");
  }

  /// The window's text without its counters.
  private String state() {
    return window.words(".cluster-view").toString().replaceAll("[0-9]", "");
  }

  private WritableImage frame() {
    return window.ask(
        () -> {
          Parent root = window.frame().node();
          root.resize(WIDTH, HEIGHT);
          // The second pass applies the styles for a small window, which the first one selects.
          for (int pass = 0; pass < 2; pass++) {
            root.applyCss();
            root.layout();
          }
          return Picturing.snapshot(root);
        });
  }
}
