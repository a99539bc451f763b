package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.spec.PlatformName;
import futago.ui.CutOff;
import futago.ui.build.StepStatus;
import futago.ui.theme.Language;
import futago.ui.theme.Theme;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import javafx.scene.Parent;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;

/// Gives the talk with a presentation remote.
class TalkTest extends WindowFixture {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final int CLICKS_TO_THE_FAILOVER = 15;
  private static final List<int[]> PROJECTORS =
      List.of(new int[] {1920, 1080}, new int[] {1024, 768});

  private void startTalk(PlatformName platform) throws Exception {
    SimulatedPair.openEquipped(window, platform);
    window.press(KeyCode.F5);
    window.await(() -> window.has("#talk") && !window.has(".top-bar"));
  }

  private void click() {
    window.press(KeyCode.PAGE_DOWN);
    try {
      window.await(TIMEOUT, () -> !window.has("#talk-hint.waiting"));
    } catch (AssertionError e) {
      throw new AssertionError("the slide shows " + window.words("#talk"), e);
    }
    assertThat(window.has("#talk-failure")).as(() -> window.words("#talk").toString()).isFalse();
  }

  /// Checks the slide on both projectors in both languages.
  private void inspect(PictureSeries pictures) {
    for (Locale language : Language.ALL) {
      window.speak(language);
      window.on(
          () ->
              window
                  .frame()
                  .theme()
                  .set(language.equals(Locale.JAPANESE) ? Theme.DARK : Theme.LIGHT));
      for (int[] size : PROJECTORS) {
        List<String> cutOff =
            window.ask(
                () -> {
                  Parent root = window.frame().node();
                  root.resize(size[0], size[1]);
                  root.applyCss();
                  root.layout();
                  root.layout();
                  return CutOff.in(root);
                });
        pictures.accept(language + "-" + size[0]);
        assertThat(cutOff).as("%s at %d", window.text("#talk-title"), size[0]).isEmpty();
        assertThat(window.words("#talk"))
            .noneMatch(text -> text.matches("(talk|workshop)\\.\\S+.*"));
      }
    }
  }

  @Test
  @Tag("slow")
  void theTenMinuteVersionRunsWithPageDownAlone() throws Exception {
    giveTheTalk(PlatformName.DEBIAN_COROSYNC);
  }

  @Test
  @Tag("exhaustive")
  void theTenMinuteVersionRunsOnThe2014Stack() throws Exception {
    giveTheTalk(PlatformName.EL6_HEARTBEAT);
  }

  private void giveTheTalk(PlatformName platform) throws Exception {
    startTalk(platform);
    var pictures = new PictureSeries(window, "talk-" + platform);
    var screens = new ArrayList<String>();
    while (!window.has("#talk-downtime") && screens.size() < 2 * CLICKS_TO_THE_FAILOVER) {
      inspect(pictures);
      click();
      screens.add(String.join("\n", window.words("#talk")));
    }
    inspect(pictures);

    assertThat(screens.subList(0, CLICKS_TO_THE_FAILOVER))
        .anySatisfy(
            screen ->
                assertThat(screen)
                    .contains("We cut the power", "Read from bob", "Hello, audience!"))
        .anySatisfy(
            screen ->
                assertThat(screen).contains("1. Let the nodes", "alice# crm_mon", "Online: ["))
        .anySatisfy(screen -> assertThat(screen).contains("alice# crm_mon -1 -r", "Started alice"));
    assertThat(screens)
        .anySatisfy(
            screen ->
                assertThat(screen)
                    .contains("Read from alice", "Read from bob", "only in this copy"))
        .anySatisfy(screen -> assertThat(screen).contains("1 guest book row was lost"));
    assertThat(Double.parseDouble(window.text("#talk-downtime").replace(" s", "")))
        .isGreaterThan(1);
    assertThat(window.text("#talk-lost")).isEqualTo("0");

    // After a rehearsal, the talk injects its faults again.
    window.press(KeyCode.HOME);
    while (!window.text("#talk-title").equals("We commit a row")) {
      click();
    }
    assertThat(window.words("#guest-book")).filteredOn("Hello, audience!"::equals).hasSize(2);

    window.press(KeyCode.ESCAPE);
    assertThat(window.has("#cluster-actions")).isTrue();
  }

  @Test
  @Tag("slow")
  void oneClickRunsAStepAndTheNextTurnsThePage() throws Exception {
    startTalk(PlatformName.DEBIAN_COROSYNC);
    window.fire("#talk-full");
    while (!window.text("#talk-title").equals("Refresh the package lists")) {
      click();
    }
    assertThat(window.has("#talk-output")).isFalse();
    assertThat(status("install.lists")).isEqualTo(StepStatus.WAITING);

    click();
    assertThat(window.text("#talk-title")).isEqualTo("Refresh the package lists");
    assertThat(window.text("#talk-output")).contains("done and verified");
    inspect(new PictureSeries(window, "talk-step"));

    click();
    assertThat(window.text("#talk-title")).isNotEqualTo("Refresh the package lists");
    assertThat(window.has("#talk-output")).isFalse();
  }

  @Test
  @Tag("slow")
  void onRealHostsOnlyEnterRunsSteps() {
    begin();
    window.press(KeyCode.SHIFT, KeyCode.F5);
    while (!window.has("#talk-unmeasured")) {
      click();
    }
    assertThat(window.work().run().position()).isZero();

    window.press(KeyCode.PAGE_UP);
    window.press(KeyCode.ENTER);
    window.await(() -> window.work().run().next().isEmpty());
    assertThat(window.has("#talk")).isTrue();
  }

  @Test
  @Tag("slow")
  void theScreenCanBeBlankedAndTheNotesFollowTheSlides() {
    begin();
    window.press(KeyCode.SHIFT, KeyCode.F5);
    window.press(KeyCode.PERIOD);
    assertThat(window.has("#blank-screen")).isTrue();
    window.press(KeyCode.PAGE_DOWN);
    assertThat(window.has("#blank-screen")).isFalse();
    assertThat(window.text("#talk-number")).startsWith("1 /");

    window.press(KeyCode.N);
    Label notes = new FxRobot().lookup("#talk-notes").query();
    assertThat(notes.getText()).startsWith("Promise the audience");
    window.on(
        () ->
            notes.fireEvent(
                new KeyEvent(
                    KeyEvent.KEY_PRESSED, "", "", KeyCode.PAGE_DOWN, false, false, false, false)));
    assertThat(window.text("#talk-number")).startsWith("2 /");
    assertThat(notes.getText()).startsWith("Ask how long");
  }
}
