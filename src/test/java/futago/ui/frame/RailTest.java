package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.slide.Slide;
import futago.ui.theme.Language;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.scene.control.ScrollPane;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the step sidebar in the smallest window, and at the lower heights that a large zoom
/// leaves. The selected step must be visible, and titles must not be truncated.
@Tag("slow")
class RailTest extends WindowFixture {
  private static final int WIDTH = 1024;
  private static final int HEIGHT = 700;

  private static final int LOW = 480;

  /// The tolerance for rounding, in pixels.
  private static final double PIXEL = 1;

  @BeforeEach
  void slides() {
    window.on(() -> {
      window.stage().setWidth(WIDTH);
      window.stage().setHeight(HEIGHT);
    });
    begin();
  }

  private List<Slide> all() {
    return window.work().slides().slides();
  }

  private void speak(Locale language) {
    window.speak(language);
    window.settle();
  }

  private void lookAt(Slide slide) {
    window.on(() -> window.work().select(slide.id()));
    window.draw();
  }

  private static String row(Slide slide) {
    return "#step-" + slide.id().value().replace('.', '-');
  }

  private static String head(Slide slide) {
    return "#stage-" + slide.id().stage();
  }

  private void isInSight(String selector, Locale language) {
    Bounds view = window.place(".rail .viewport");
    Bounds place = window.place(selector);
    assertThat(place.getHeight()).as("height of %s, %s", selector, language).isPositive();
    assertThat(List.of(place.getMinY(), place.getMaxY()))
        .as("top and foot of %s, %s", selector, language)
        .allMatch(y -> y >= view.getMinY() - PIXEL && y <= view.getMaxY() + PIXEL);
  }

  /// Asserts that the sidebar overflows; otherwise the test would prove nothing.
  private void isTooLong() {
    ScrollPane rail = window.part(ScrollPane.class, ".rail");
    assertThat(window.ask(() -> rail.getContent().getLayoutBounds().getHeight()))
        .isGreaterThan(window.place(".rail .viewport").getHeight());
  }

  /// Runs the check going forward by step and backward by stage, in each language.
  private void allTheWay(int height, BiConsumer<Slide, Locale> check) {
    window.layOut(WIDTH, height);
    for (Locale language : Language.ALL) {
      speak(language);
      Stream<Slide> back = all().reversed().stream().filter(it -> it.number() == it.count());
      for (Slide slide : Stream.concat(all().stream(), back).toList()) {
        lookAt(slide);
        check.accept(slide, language);
      }
    }
  }

  @Test
  void allStagesAreAlwaysInView() {
    allTheWay(
        HEIGHT,
        (_, _) -> {
          assertThat(window.place("#stages").getMaxX()).isLessThanOrEqualTo(WIDTH);
          assertThat(all().stream().map(RailTest::head).distinct())
              .hasSize(7)
              .allMatch(stage -> window.isInside(stage, "#stages"));
        });
  }

  @Test
  void theStackGrowsWithTheStages() {
    assertThat(window.has("#layer-hosts.planned")).isTrue();
    assertThat(window.has("#layer-drbd")).isFalse();

    window.select("drbd.disk");
    window.fire("#run-stage");

    window.await(() -> window.has("#layer-drbd.part") && window.has("#layer-postgresql.planned"));
  }

  @Test
  void ofAStageThatIsLongerThanTheRailTheStepThatIsLookedAtIsInSight() {
    allTheWay(LOW, (slide, language) -> isInSight(row(slide), language));
    isTooLong();
  }

  @Test
  void whatWasInSightStaysThereWhenTheWindowShrinksAndTheLanguageChanges() {
    Slide last = all().getLast();
    for (Locale language : Language.ALL) {
      window.layOut(WIDTH, 1000);
      lookAt(all().getFirst());
      lookAt(last);
      for (int height : List.of(HEIGHT, LOW)) {
        window.layOut(WIDTH, height);
        isInSight(row(last), language);
      }
      speak(language);
      isInSight(row(last), language);
    }
  }

  @Test
  void aTitleIsNeverCutOff() {
    for (Locale language : Language.ALL) {
      speak(language);
      var heights = new TreeSet<Double>();
      for (Slide slide : all()) {
        lookAt(slide);
        Labeled title = window.part(Labeled.class, head(slide));
        assertThat(title.isTextTruncated()).as(slide.stageTitle()).isFalse();
        Button row = window.part(Button.class, row(slide));
        assertThat(row.isTextTruncated()).as("%s: %s", language, row.getText()).isFalse();
        assertThat(window.place(row(slide)).getMaxX())
            .as("%s: %s", language, row.getText())
            .isLessThanOrEqualTo(window.place(".rail .viewport").getMaxX() + PIXEL);
        heights.add(row.getHeight());
      }
      assertThat(heights.getLast())
          .as("%s: a title is too long for one line", language)
          .isGreaterThan(1.5 * heights.getFirst());
    }
  }
}
