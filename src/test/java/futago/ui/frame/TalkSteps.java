package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import javafx.scene.input.KeyCode;

/// Gives the talk with the one key of a presentation remote, in a simulation or in the lab.
///
/// @param timeout the deadline for each slide
/// @param onScreen runs whenever a click has finished
record TalkSteps(TestWindow window, Duration timeout, Runnable onScreen) {
  private static final int MOST_CLICKS = 40;

  /// Presses Page Down once the slide has finished, so that nothing is skipped.
  void click() {
    awaitSlide();
    window.press(KeyCode.PAGE_DOWN);
    awaitSlide();
    assertThat(window.has("#talk-lead.failed")).as(this::screen).isFalse();
  }

  private void awaitSlide() {
    try {
      window.await(timeout, () -> !window.has("#talk-hint.waiting"));
    } catch (AssertionError e) {
      throw new AssertionError("the slide shows " + screen(), e);
    }
  }

  /// The visible text of the slide.
  String screen() {
    return String.join("\n", window.visibleWords("#talk"));
  }

  /// Clicks until the closing slide is shown, and returns the text of every screen on the way.
  List<String> toTheEnd() {
    var screens = new ArrayList<>(List.of(screen()));
    while (!window.has("#talk-link")) {
      assertThat(screens).hasSizeLessThan(MOST_CLICKS);
      onScreen.run();
      click();
      screens.add(screen());
    }
    onScreen.run();
    return screens;
  }

  /// Starts again with Home, gives the whole talk, and checks that it told its story and no other.
  ///
  /// @param protectable whether the cluster supports fencing
  List<String> wholePass(boolean protectable) {
    window.press(KeyCode.HOME);
    List<String> screens = toTheEnd();

    int firstRow = indexOf(screens, "Hello, audience!");
    assertThat(screens.get(firstRow))
        .contains("The row is on both disks")
        .containsOnlyOnce("alice\nActive");
    assertThat(screens.get(firstRow).lines().filter(line -> line.matches("\\d+  .*")))
        .containsExactly("1  Hello, audience!", "1  Hello, audience!");
    assertThat(screens.subList(0, firstRow))
        .noneMatch(screen -> screen.contains("Last outage") || screen.contains("An order"));
    assertThat(screens.get(indexOf(screens, "bob took over")))
        .contains("Powered off", "Last outage, measured", "0 rows lost");
    assertThat(screens.get(indexOf(screens, "the two tables have diverged")))
        .contains("2  An order taken by alice", "2  An order taken by bob");
    assertThat(indexOf(screens, "1 row lost")).isEqualTo(indexOf(screens, "committed is gone"));
    if (protectable) {
      assertThat(screens.get(screens.size() - 2))
          .containsPattern("Only (alice|bob) got the vote\\. There is one database")
          .contains("0 rows lost")
          .doesNotContain("Clients cannot write");
    }
    assertThat(Double.parseDouble(window.text("#talk-downtime").replace(" s", "")))
        .isGreaterThan(1);
    assertThat(window.text("#talk-lost-unprotected")).isEqualTo("1 row");
    assertThat(window.text("#talk-lost")).isEqualTo("0 rows");
    return screens;
  }

  static int indexOf(List<String> screens, String text) {
    return IntStream.range(0, screens.size())
        .filter(i -> screens.get(i).contains(text))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no screen shows \"" + text + "\": " + screens));
  }
}
