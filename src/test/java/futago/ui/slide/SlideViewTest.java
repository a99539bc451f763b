package futago.ui.slide;

import static org.assertj.core.api.Assertions.assertThat;

import futago.engine.StepId;
import futago.spec.PlatformName;
import java.util.Locale;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.text.Text;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests collapsing and expanding a slide, and copying its commands.
class SlideViewTest {
  private ShownSlides shown;

  @BeforeEach
  void open() throws Exception {
    shown = ShownSlides.of(PlatformName.EL6_HEARTBEAT, Locale.ENGLISH, "light");
    turnTo("drbd.start");
  }

  @AfterEach
  void close() {
    shown.close();
  }

  @Test
  void theSpaceBarUnfoldsEverythingInRunningOrderAndFoldsItAgain() {
    String folded = words(shown.root());
    assertThat(folded)
        .containsSubsequence(
            "Only if", "drbdadm create-md pgsql", "Can destroy", "drbdadm up pgsql")
        .containsPattern("\\d+ more lines")
        .doesNotContain("modprobe", "Verification:");
    assertThat(button("#slide-fold").isFocusTraversable()).isTrue();
    pressFold();
    assertThat(words(shown.root()))
        .containsSubsequence(
            "modprobe", "drbdadm down", "blkid", "drbdadm up", "Verification:", "cstate");
    pressFold();
    assertThat(words(shown.root())).isEqualTo(folded);
  }

  @Test
  void whatIsGuardedIsNotCopiedReadyToRun() {
    for (int i = 0; i < 2; i++) {
      shown.on(() -> button(".block-copy").fire());
      String copied = ShownSlides.ask(() -> Clipboard.getSystemClipboard().getString());
      assertThat(copied).containsSubsequence("# Only if", "create-md", "\ndrbdadm up pgsql");
      assertThat(copied.lines()).noneMatch(line -> line.matches("[^#]*create-md.*"));
      pressFold();
    }
  }

  @Test
  void theFoldStaysInItsPlaceAndHandsTheFocusOnWhereNothingIsBehindIt() {
    double place = button("#slide-fold").getLayoutY();
    shown.on(() -> button("#slide-fold").requestFocus());
    turnTo("drbd.mount-point");
    assertThat(button("#slide-fold").isDisabled()).isTrue();
    assertThat(button("#slide-fold").getLayoutY()).isEqualTo(place);
    assertThat(shown.root().getScene().getFocusOwner().getStyleClass()).contains("slide-scroll");
  }

  private void turnTo(String step) {
    shown.on(() -> shown.model().show(StepId.of(step)));
  }

  private void pressFold() {
    var press =
        new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.SPACE, false, false, false, false);
    shown.on(() -> button("#slide-fold").fireEvent(press));
    shown.on(
        () -> button("#slide-fold").fireEvent(press.copyFor(null, null, KeyEvent.KEY_RELEASED)));
  }

  private Button button(String selector) {
    return (Button) shown.root().lookup(selector);
  }

  private static String words(Node node) {
    return switch (node) {
      case Text text -> text.getText();
      case Parent parent ->
          parent.getChildrenUnmodifiable().stream()
              .map(SlideViewTest::words)
              .collect(Collectors.joining());
      default -> "";
    };
  }
}
