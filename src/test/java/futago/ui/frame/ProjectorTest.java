package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.engine.StepId;
import futago.operation.drill.Drill;
import futago.slide.SlidePage;
import futago.ui.build.StepStatus;
import futago.ui.build.WorkModel;
import java.util.ArrayList;
import java.util.HashSet;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests presentation mode with F5, Enter and the two keys of a presentation clicker.
@Tag("slow")
class ProjectorTest extends WindowFixture {
  private void present() {
    window.press(KeyCode.F5);
    window.await(() -> window.frame().presenting().get() && !window.has(".top-bar"));
  }

  private void showsAfter(KeyCode key, ClusterPage side) {
    window.press(key);
    assertThat(window.frame().currentPage()).isEqualTo(side);
  }

  @Test
  void aClickerTurnsThroughAllSlidesAndBack() {
    begin();
    present();
    for (int page = 0; page < WorkModel.INTRODUCTION_PAGES; page++) {
      assertThat(window.has("#introduction")).isTrue();
      window.press(KeyCode.PAGE_DOWN);
    }
    int pages = plan.steps().stream().mapToInt(step -> SlidePage.count(step.id())).sum();
    var forth = new ArrayList<String>();
    for (int i = 0; i < pages; i++) {
      forth.add(title());
      String left = title();
      // A long slide is scrolled to its end first.
      for (int presses = 0;
          presses < 30 && window.has("#slide-title") && title().equals(left);
          presses++) {
        window.press(KeyCode.PAGE_DOWN);
      }
    }
    assertThat(forth).doesNotHaveDuplicates();
    assertThat(window.frame().currentPage()).isEqualTo(ClusterPage.CLUSTER);
    showsAfter(KeyCode.PAGE_UP, ClusterPage.BUILD);

    for (String expected : forth.reversed()) {
      assertThat(title()).isEqualTo(expected);
      window.press(KeyCode.PAGE_UP);
    }
    assertThat(status("install.lists")).isEqualTo(StepStatus.WAITING);
  }

  @Test
  void behindTheLastSlideComesTheClusterAndBackFromItTheSlideThatWasThere() {
    build();
    present();
    StepId before = window.work().slides().current().get().id();

    showsAfter(KeyCode.PAGE_UP, ClusterPage.BUILD);
    assertThat(window.work().slides().current().get().id()).isEqualTo(before);
    window.press(KeyCode.ALT, KeyCode.RIGHT);
    var drills = new HashSet<String>();
    for (Drill _ : Drill.suitingRealNodes(plan.spec())) {
      showsAfter(KeyCode.PAGE_DOWN, ClusterPage.DRILLS);
      assertThat(drills.add(window.text("#drill-choice"))).isTrue();
    }
    showsAfter(KeyCode.PAGE_DOWN, ClusterPage.OPERATIONS);
    assertThat(window.frame().presenting().get()).isTrue();
  }
}
