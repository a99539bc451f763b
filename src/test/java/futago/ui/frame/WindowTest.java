package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.CapturedCluster;
import futago.ui.theme.Theme;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import javafx.application.ConditionalFeature;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.layout.Region;
import javafx.stage.Window;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the real window with mouse and keyboard, using scripted runs.
class WindowTest extends WindowFixture {
  @Test
  void everythingIsRunToTheEndWithOneClick() {
    begin();
    window.click("#run-all");
    window.await(() -> window.has("#notice-good"));

    assertThat(window.work().run().completedCount().get()).isEqualTo(plan.steps().size());
    window.turnTo(ClusterPage.BUILD);
    assertThat(window.isOn("#run-all")).isFalse();
    assertThat(window.work().run().panes()).allMatch(pane -> pane.end().get() > 100);
  }

  @Test
  void theOutputOfANodeIsSavedAsItStands() throws Exception {
    begin();
    window.click("#introduction-skip");
    window.click("#run-step");
    awaitDone("install.rehearsal");
    window.click("#full-log-alice");
    window.click("#save-alice");

    Path saved = home.resolve("futago-alice.log");
    assertThat(Files.readAllLines(saved))
        .hasSize((int) window.work().run().panes().getFirst().end().get())
        .contains("reading the state of install.rehearsal", "done on alice")
        .noneMatch(line -> line.contains("canary-password"));

    Files.delete(saved);
    Files.createDirectory(saved);
    window.click("#save-alice");
    assertThat(window.says(".pane", "futago-alice.log")).as("that it cannot be saved").isTrue();
  }

  @Test
  void remembersThemeLanguageAndPlace() throws Exception {
    window.speak(Locale.JAPANESE);
    window.on(() -> window.frame().theme().set(Theme.DARK));
    resize(1000, 720);
    window.requestClose();
    window.await(() -> !window.isShown());
    window = TestWindow.open(context(), 0, 0);
    window.await(() -> window.sceneIs(1000, 720));

    assertThat(window.frame().theme().get()).isEqualTo(Theme.DARK);
    assertThat(window.frame().language().locale().get()).isEqualTo(Locale.JAPANESE);
  }

  /// Resizes the window and waits for the scene. The stage reports the requested size immediately,
  /// but the display's response to an earlier request might still be pending.
  private void resize(int width, int height) {
    window.on(() -> {
      window.stage().setWidth(width);
      window.stage().setHeight(height);
    });
    window.await(() -> window.sceneIs(width, height));
  }

  @Tag("slow")
  @Test
  void aLongCommandNeverWidensTheWindow() {
    begin();
    resize(1024, 700);
    for (int i = 0; i < plan.steps().size(); i++) {
      window.on(() -> window.work().turn(true));
      window.settle();
      Set<Node> blocks = window.ask(() -> window.frame().node().lookupAll(".block"));
      assertThat(blocks)
          .as(title())
          .isNotEmpty()
          .allMatch(it -> it.localToScene(it.getLayoutBounds()).getMaxX() <= 1024);
    }
    assertThat(window.stage().getWidth()).isEqualTo(1024);
  }

  @Test
  void noActionIsOfferedBeforeTheFirstLookForItWouldChangeUnderThePointer() {
    window.on(() -> {
      window
          .frame()
          .watch(CapturedCluster.spec(), Optional.empty(), cluster.connections(), () -> {});
      assertThat(window.has("#action-switchover") || window.has("#action-more")).isFalse();
    });
    window.await(() -> window.has("#action-switchover") && window.has("#action-more"));
    window.await(() -> window.isFocused("#action-switchover"));
  }

  @Test
  void menusAreSquareWhereTheDisplayCannotShowThrough() {
    watch();
    window.click("#action-more");
    List<Double> radii =
        window.ask(() ->
            Window.getWindows().stream()
                .filter(ContextMenu.class::isInstance)
                .flatMap(menu -> menu.getScene().getRoot().lookupAll(".context-menu").stream())
                .map(part -> ((Region) part).getBackground())
                .filter(Objects::nonNull)
                .map(drawn -> drawn.getFills().getFirst().getRadii().getTopLeftHorizontalRadius())
                .toList());
    boolean showsThrough =
        window.ask(() -> Platform.isSupported(ConditionalFeature.TRANSPARENT_WINDOW));
    assertThat(radii).isNotEmpty().containsOnly(showsThrough ? 10.0 : 0.0);
  }
}
