package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.engine.Step;
import futago.ui.CutOff;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks that nothing is truncated or shifts in a small window, at 150 % scaling or on a
/// projector.
@Tag("slow")
class LayoutTest extends WindowFixture {

  private List<Bounds> places(String... parts) {
    window.draw();
    return Stream.of(parts).map(window::place).toList();
  }

  @ParameterizedTest
  @CsvSource({"1024, 700, en", "1024, 700, ja", "1280, 640, ja", "910, 470, en"})
  void fromPageToPageAndSlideToSlide(int width, int height, Locale language) throws Exception {
    runs.failing("install.pacemaker");
    beginWithFile();
    window.speak(language);
    window.layOut(width, height);
    List<Bounds> buttons = places("#run-stage", "#run-all");
    for (Step step : plan.steps()) {
      window.select(step.id().value());
      assertThat(places("#run-stage", "#run-all")).isEqualTo(buttons);
    }
    window.runAll();
    window.await(() -> window.has("#retry"));
    assertThat(places("#run-stage", "#run-all")).isEqualTo(buttons);
    List<Bounds> bar = places("#sides", "#bell", "#present");
    window.turnTo(ClusterPage.CLUSTER);
    window.await(() -> window.has("#node-alice"));
    for (ClusterPage page : ClusterPage.values()) {
      window.turnTo(page);
      window.settle();
      assertThat(places("#sides", "#bell", "#present")).isEqualTo(bar);
      assertThat(window.ask(() -> CutOff.in(window.frame().node()))).as(page.name()).isEmpty();
    }
  }

  @Test
  void thePictureStandsStillWhateverIsBesideIt() {
    watch();
    List<Bounds> picture = places("#node-alice", "#action-more", "#outages");
    window.act("switchover");
    assertThat(places("#node-alice", "#action-more", "#outages")).isEqualTo(picture);
    window.turnTo(ClusterPage.DRILLS);
    assertThat(places("#node-alice", "#action-more", "#outages")).isEqualTo(picture);
  }

  @Test
  void onAProjectorAllGrowsWithTheScreen() {
    begin();
    window.on(window.frame().presentation()::toggle);
    window.settle();
    assertThat(titleAt(1920, 1080) / titleAt(1280, 720)).isBetween(1.49, 1.51);
    assertThat(window.has("#stages")).isTrue();
    assertThat(window.has("#save-alice")).isFalse();
  }

  /// Resizes and measures in one task, because the switch to full screen might still be in
  /// progress.
  private double titleAt(int width, int height) {
    return window.ask(() -> {
      window.frame().node().resize(width, height);
      return places("#slide-title").getFirst().getHeight();
    });
  }
}
