package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.spec.PlatformName;
import futago.ui.CutOff;
import futago.ui.build.StepStatus;
import futago.ui.theme.Language;
import futago.ui.theme.Theme;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javafx.scene.Parent;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;

/// Gives the talk with a presentation remote.
class TalkTest extends WindowFixture {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final double SMALLEST_PIXELS = 20;
  private static final List<int[]> PROJECTORS =
      List.of(new int[] {1920, 1080}, new int[] {1024, 768});

  private final SoftAssertions softly = new SoftAssertions();

  private void startTalk(PlatformName platform) throws Exception {
    SimulatedPair.openEquipped(window, platform);
    window.press(KeyCode.F5);
    window.await(() -> window.has("#talk") && !window.has(".top-bar"));
  }

  private void click() {
    new TalkSteps(window, TIMEOUT, () -> {}).click();
  }

  /// Checks the slide on both projectors in both languages.
  private void inspect(PictureSeries pictures) {
    for (Locale language : Language.ALL) {
      window.speak(language);
      window.on(() ->
          window.frame().theme().set(language.equals(Locale.JAPANESE) ? Theme.DARK : Theme.LIGHT));
      for (int[] size : PROJECTORS) {
        List<String> unreadable =
            window.ask(() -> {
              Parent root = window.frame().node();
              root.resize(size[0], size[1]);
              root.applyCss();
              root.layout();
              root.layout();
              return Stream.concat(CutOff.in(root).stream(), tooSmall()).toList();
            });
        pictures.accept(language + "-" + size[0]);
        softly.assertThat(unreadable).as("%s at %d", window.text("#talk-title"), size[0]).isEmpty();
        assertThat(window.words("#talk"))
            .noneMatch(text -> text.matches("(talk|workshop|diagram)\\.\\S+.*"));
      }
    }
    if (window.has("#talk-output")) {
      assertThat(window.visibleWords("#talk-output").stream().filter(line -> !line.contains("# ")))
          .hasSizeBetween(1, 6);
      assertThat(window.has("#talk-output .marked")).isTrue();
    }
  }

  private Stream<String> tooSmall() {
    return window.visibleLabels("#talk").stream()
        .filter(label ->
            label.getFont().getSize() * label.getLocalToSceneTransform().getMxx() < SMALLEST_PIXELS)
        .map(label -> "too small: " + label.getText());
  }

  @AfterEach
  void everySlideWasReadable() {
    softly.assertAll();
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

  @Test
  @Tag("slow")
  void theSpeakerImprovisesWithSingleKeys() throws Exception {
    startTalk(PlatformName.DEBIAN_COROSYNC);
    var steps = new TalkSteps(window, TIMEOUT, () -> {});
    while (!steps.screen().contains("The row is on both disks")) {
      click();
    }

    window.press(KeyCode.R);
    window.write("#talk-row", "O'Brien says 双子");
    inspect(new PictureSeries(window, "improvised"));
    window.speak(Locale.ENGLISH);
    window.press(KeyCode.ENTER);
    window.await(TIMEOUT, () -> steps.screen().contains("O'Brien says 双子"));

    window.press(KeyCode.DIGIT1);
    assertThat(window.text("#talk-lead")).isEqualTo("We have cut the power of alice.");
    window.await(TIMEOUT, () -> steps.screen().contains("bob\nActive"));
    assertThat(steps.screen()).contains("Powered off", "O'Brien says 双子");
    window.press(KeyCode.DIGIT1);
    window.await(TIMEOUT, () -> steps.screen().contains("alice\nStandby"));
    window.press(KeyCode.C);
    assertThat(window.text("#talk-lead")).contains("cut the network");

    click();
    click();
    assertThat(window.text("#talk-lead")).as("the script goes on").contains("took over");
  }

  private void giveTheTalk(PlatformName platform) throws Exception {
    startTalk(platform);
    var pictures = new PictureSeries(window, "talk-" + platform);
    var steps = new TalkSteps(window, TIMEOUT, () -> inspect(pictures));

    List<String> screens = steps.wholePass(platform.hasCorosync());

    assertThat(screens)
        .anySatisfy(screen ->
            assertThat(screen).contains("1. Let the nodes", "alice# crm_mon", "Online: ["))
        .anySatisfy(screen -> assertThat(screen).contains("primary --force", "# only on alice"))
        .anySatisfy(screen ->
            assertThat(screen).contains("alice# crm_mon -1 -r", "colocation", "Started alice"));
    assertThat(screens.get(TalkSteps.indexOf(screens, "We cut the power")))
        .doesNotContain("Powered off");

    // Page Up shows a slide as it was left, and F5 returns to it.
    while (!window.text("#talk-title").startsWith("We cut the power")) {
      window.press(KeyCode.PAGE_UP);
    }
    window.press(KeyCode.ESCAPE);
    assertThat(window.text("#present")).startsWith("Resume the talk");
    window.press(KeyCode.F5);
    assertThat(steps.screen())
        .contains("bob took over", "Powered off", "0 rows lost")
        .doesNotContain("An order");

    window.press(KeyCode.HOME);
    List<String> buildSlides =
        screens.stream().filter(screen -> screen.matches("(?s)[1-4]\\. .*")).toList();
    assertThat(buildSlides).hasSize(8);
    while (!window.has("#talk-commands")) {
      click();
    }
    for (String firstPass : buildSlides) {
      assertThat(steps.screen()).as("the second pass").isEqualTo(firstPass);
      click();
    }
  }

  @Test
  @Tag("slow")
  void aLongWaitNamesItsCauseAndCanBeSkipped() throws Exception {
    // At this speed, the first slide's steps take minutes.
    SimulatedPair.open(window, PlatformName.DEBIAN_COROSYNC, 1);
    window.press(KeyCode.F5);
    while (!window.text("#talk-title").startsWith("1. ")) {
      click();
    }

    window.press(KeyCode.PAGE_DOWN);
    window.press(KeyCode.PAGE_DOWN);
    assertThat(window.text("#talk-hint")).isEqualTo("Running the commands");

    window.await(() -> window.text("#talk-hint").endsWith("Next: skip"));
    window.press(KeyCode.PAGE_DOWN);
    assertThat(window.text("#talk-title")).startsWith("2. ");
  }

  @Test
  @Tag("slow")
  void theSpeakersNameIsShownAndKept() {
    begin();
    window.press(KeyCode.SHIFT, KeyCode.F5);
    assertThat(window.has("#talk-controls")).isFalse();

    window.write("#talk-speaker-field", "PostgreSQL user group, spring meeting");

    assertThat(window.text("#talk-speaker")).isEqualTo("PostgreSQL user group, spring meeting");
    assertThat(SettingsFile.of(window.frame().context()).read().speaker())
        .contains("PostgreSQL user group, spring meeting");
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
    assertThat(window.visibleWords("#talk-output"))
        .anyMatch(line -> line.contains("done and verified"));
    inspect(new PictureSeries(window, "talk-step"));

    click();
    assertThat(window.text("#talk-title")).isNotEqualTo("Refresh the package lists");
    assertThat(window.has("#talk-output")).isFalse();
  }

  @Test
  @Tag("slow")
  void theInitdbSlideListsADatabaseThatWasCreatedBeforeTheTalk() {
    cluster.prints(
        "alice",
        "ls -C",
        """
        PG_VERSION    pg_hba.conf    pg_replslot   pg_subtrans  postgresql.auto.conf
        base          pg_ident.conf  pg_serial     pg_tblspc    postgresql.conf
        """);
    runs.doneBefore("verify.switch-back");
    begin();
    window.press(KeyCode.SHIFT, KeyCode.F5);
    while (!(window.has("#talk-output") && window.says("#talk-commands", "initdb"))) {
      click();
    }

    assertThat(window.text("#talk-output .marked")).startsWith("PG_VERSION");
    inspect(new PictureSeries(window, "talk-initdb"));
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

    // The slide on fencing comes between the last step and the closing slide.
    window.press(KeyCode.PAGE_UP);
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
    window.on(() ->
        notes.fireEvent(
            new KeyEvent(
                KeyEvent.KEY_PRESSED, "", "", KeyCode.PAGE_DOWN, false, false, false, false)));
    assertThat(window.text("#talk-number")).startsWith("2 /");
    assertThat(notes.getText()).startsWith("Ask how long");
  }
}
