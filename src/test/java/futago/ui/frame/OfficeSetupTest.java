package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.ui.theme.Scrolling;
import futago.ui.theme.Theme;
import java.nio.file.Path;
import java.time.Duration;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.input.KeyCode;
import javafx.scene.paint.Color;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;

/// The help that an office gets before its hosts answer, and the window's shortcuts.
@Tag("slow")
class OfficeSetupTest extends WindowFixture {
  private void fillIn() throws Exception {
    new Journey(window, home.resolve("pictures"), Duration.ofMinutes(1), Duration.ofMinutes(1))
        .fillIn(plan.spec());
  }

  @Test
  void theStepsCanBePreviewedWithoutAnyHost() throws Exception {
    fillIn();
    window.fire("#wizard-review");
    window.click("#connect-preview");
    assertThat(title()).isEqualTo("Run preflight checks");
    assertThat(window.exists("#run-all")).isFalse();
    window.click("#slide-next");
    assertThat(title()).isEqualTo("Refresh the package lists");
    new PictureSeries(window, "preview").accept("step");
    window.click("#preview-back");
    assertThat(window.text("#field-nodes-0-name")).isEqualTo("alice");
  }

  @Test
  void aNasGetsAKeyAndTheTestSaysWhyItFailed() throws Exception {
    fillIn();
    window.draw();
    window.fire("#wizard-backups");
    window.fire("#backups-elsewhere");
    window.write("#backup-server", "nas");
    window.write("#backup-user", "backup");
    window.write("#backup-path", "/srv/pg");
    assertThat(window.text("#field-backup-to")).isEqualTo("sftp://backup@nas/srv/pg");
    assertThat(window.has("#backup-key-missing")).isTrue();

    window.fire("#backup-create-key");
    String publicKey = window.text("#backup-public-key");
    assertThat(publicKey).startsWith("ssh-ed25519 ");
    assertThat(Path.of(window.text("#field-backup-identity"))).isNotEmptyFile().startsWith(home);
    assertThat(window.has("#backup-key-missing")).isFalse();
    window.fire("#backup-create-key");
    assertThat(window.text("#backup-public-key")).isEqualTo(publicKey);

    window.on(() -> Scrolling.to(window.part(Node.class, "#backup-test")));
    window.click("#backup-test");
    window.await(() -> window.has("#backup-test-result.check-bad"));
    assertThat(window.text("#backup-test-result")).contains("alice", "bob");
    assertThat(window.isFocused("#backup-test")).isTrue();
    window.on(() -> Scrolling.to(window.part(Node.class, "#backup-create-key")));
    new PictureSeries(window, "backup").accept("nas");
  }

  @Test
  void theRepositoryUrlUnfoldsOnlyIfItsPartsAreLeftIncomplete() throws Exception {
    fillIn();
    window.fire("#wizard-backups");
    window.fire("#backups-elsewhere");
    window.on(window.part(Node.class, "#backup-server")::requestFocus);
    window.write("#backup-server", "nas");
    window.press(KeyCode.TAB);
    window.write("#backup-user", "backup");
    assertThat(window.has("#field-backup-to")).isFalse();

    window.on(window.part(Node.class, "#backup-create-key")::requestFocus);
    assertThat(window.has("#field-backup-to-problem")).isTrue();
  }

  @Test
  void aShareCanBeMountedUnlessItWouldHideTheDataDisk() throws Exception {
    fillIn();
    window.fire("#wizard-backups");
    window.fire("#backups-elsewhere");
    window.draw();
    window.fire("#backup-kind-share");
    window.write("#backup-path", "/mnt/backup");
    window.write("#share-server", "nas");
    assertThat(window.has("#share-fstab")).isFalse();
    window.write("#share-export", "/volume1/pg");
    assertThat(window.text("#share-fstab")).startsWith("nas:/volume1/pg /mnt/backup nfs ");
    assertThat(window.has("#share-mount")).isTrue();
    assertThat(window.has("#field-backup-to")).isFalse();
    window.on(() -> Scrolling.to(window.part(Node.class, "#share-fstab")));
    new PictureSeries(window, "backup").accept("share");

    window.write("#backup-path", "/mnt/pgsql-data/backup");
    assertThat(window.has("#share-mount")).isFalse();
  }

  @Test
  void aFailedTestCanBeSkippedAndTheReviewRepeatsIt() throws Exception {
    fillIn();
    window.click("#wizard-next");
    window.await(() -> window.has("#wizard-result"));

    window.click("#wizard-skip");
    assertThat(window.isFocused("#field-virtualIp-address")).isTrue();
    window.fire("#wizard-review");

    assertThat(window.says("#review-tests", "192.168.137.102 cannot be used yet")).isTrue();
    assertThat(window.says("#review-tests", "has not been tested")).isTrue();
  }

  @Test
  void shortcutsTurnPagesRunAndZoom() {
    begin();
    window.press(KeyCode.CONTROL, KeyCode.DIGIT4);
    assertThat(window.frame().currentPage()).isEqualTo(ClusterPage.DRILLS);
    window.press(KeyCode.CONTROL, KeyCode.DIGIT5);
    double height = window.place(".top-bar").getHeight();
    window.press(KeyCode.CONTROL, KeyCode.MINUS);
    window.draw();
    assertThat(window.place(".top-bar").getHeight()).isLessThan(height);
    window.press(KeyCode.CONTROL, KeyCode.DIGIT0);
    window.press(KeyCode.CONTROL, KeyCode.EQUALS);
    window.draw();
    assertThat(window.place(".top-bar").getHeight()).isGreaterThan(height);
    window.press(KeyCode.CONTROL, KeyCode.R);
    window.await(() -> window.work().run().next().isEmpty());
  }

  @Test
  void theZoomSurvivesARestart() throws Exception {
    window.draw();
    double normal = window.place(".top-bar").getHeight();
    window.press(KeyCode.CONTROL, KeyCode.MINUS);
    window.close();

    window = TestWindow.open(context(), 1280, 800);
    window.draw();

    assertThat(window.place(".top-bar").getHeight()).isLessThan(normal);
  }

  @Test
  void aClickAnywhereOnACardOpensItsCluster() {
    watch();
    window.press(KeyCode.ALT, KeyCode.HOME);
    window.await(() -> window.isFocused(".card-open"));
    new PictureSeries(window, "home").accept("known");
    window.click(".cluster-state");
    assertThat(window.has("#node-alice")).isTrue();
  }

  @Test
  void theBellListsTheFindingsAndLeadsToTheirCluster() throws Exception {
    cluster.shows("standby-bob");
    watch();
    window.await(() -> window.text("#bell").equals("1"));
    window.on(() -> window.frame().theme().set(Theme.DARK));
    window.press(KeyCode.ALT, KeyCode.HOME);
    window.click("#bell");
    Button entry = new FxRobot().lookup(".bell-entry").query();
    assertThat(entry.getText()).contains("pgha", "standby");
    assertThat(((Color) entry.getTextFill()).getBrightness())
        .as("light text in the dark theme")
        .isGreaterThan(0.8);
    new PictureSeries(window, "bell").of(entry.getScene().getRoot(), "dark");
    window.on(entry::fire);
    assertThat(window.has("#node-alice")).isTrue();
  }

  @Test
  void theSqlPanelOfTheUsersOwnClusterAsksForThePassword() {
    watch();
    assertThat(window.exists("#tab-exercises")).isFalse();
    assertThat(window.exists("#power-alice")).isFalse();
    window.click("#tab-sql");
    window.draw();
    assertThat(window.has("#sql-password")).isTrue();
    assertThat(window.has("#book-message")).isFalse();
  }
}
