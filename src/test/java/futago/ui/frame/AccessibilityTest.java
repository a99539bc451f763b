package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.Tone;
import futago.text.Message;
import futago.ui.cluster.ClusterModel;
import futago.ui.theme.Language;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.AccessibleAttribute;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests screen reader support and keyboard navigation.
@Tag("slow")
class AccessibilityTest extends WindowFixture {
  private Parent root() {
    return window.stage().getScene().getRoot();
  }

  private void everythingHasAName() {
    for (Locale language : Language.ALL) {
      window.speak(language);
      window.settle();
      List<Node> reachable = window.ask(() -> Named.reachable(root()));
      assertThat(reachable).isNotEmpty();
      List<String> nameless =
          window.ask(() ->
              reachable.stream()
                  .filter(node -> Named.name(node, root()).isEmpty())
                  .map(Named::where)
                  .toList());
      assertThat(nameless).as("has no name for a screen reader").isEmpty();
    }
  }

  /// Runs the actions in order, and checks the accessible names after each.
  private void named(Runnable... ways) {
    for (Runnable way : ways) {
      way.run();
      everythingHasAName();
    }
  }

  private void runUntil(String part) {
    begin();
    window.runAll();
    window.await(() -> window.has(part));
  }

  private void watchUntil(String part) {
    watch();
    window.await(() -> window.has(part));
  }

  @Test
  void theWaysInAndTheFormHaveNames() {
    named(
        () -> {},
        () -> window.click("#enter-hosts"),
        // Fired rather than clicked, because the lower buttons would need scrolling.
        () ->
            Stream.of("#more-drbd", "#more-link", "#more-switch", "#more-login-0", "#more-pause")
                .forEach(window::fire),
        () -> window.fire("#wizard-disk"),
        () -> window.fire("#wizard-protection"),
        () -> window.fire("#wizard-backups"),
        () -> window.finishWizard(),
        () -> {
          window.write("#field-nodes-0-name", "alice");
          window.click("#home");
        },
        () -> {
          watch();
          window.click("#page-operations");
        });
  }

  @Test
  void theSlidesAndASearchHaveNames() {
    named(
        this::begin,
        () -> {
          window.fire("#introduction-skip");
          window.on(window.part(Node.class, "#full-log-alice")::requestFocus);
          window.press(KeyCode.CONTROL, KeyCode.F);
        },
        () -> window.on(window.frame()::explain));
  }

  @Test
  void aFailureHasNames() {
    runs.failing("install.pacemaker");
    named(() -> runUntil("#failure-card"));
  }

  @Test
  void aConflictHasNames() {
    runs.conflictOfTheDisk();
    named(() -> runUntil("#conflict-card"));
  }

  @Test
  void aQuestionHasNames() {
    runs.haltingAt("install.lists");
    runUntil("#stop");
    window.requestClose();
    window.await(() -> window.has("#dialog"));
    everythingHasAName();
  }

  @Test
  void theClusterAndItsActionsHaveNames() {
    named(
        () -> watchUntil("#action-switchover"),
        () -> window.act("switchover"),
        () -> {
          window.press(KeyCode.ESCAPE);
          window.click("#probe-begin");
        });
  }

  @Test
  void aSplitBrainHasNames() {
    cluster.shows("split-brain-detected");
    named(() -> watchUntil("#action-repair"), () -> window.act("repair"));
  }

  @Test
  void theDrillsHaveNames() {
    named(
        () -> {
          begin();
          window.turnTo(ClusterPage.DRILLS);
          window.await(() -> window.isOn("#drill-run"));
        },
        () -> {
          window.drill("cluster-link");
          window.click("#drill-run");
        });
  }

  @Test
  void thePictureOfTheClusterIsSaidInWords() {
    watchUntil("#action-switchover");

    assertThat(
            Stream.of("#node-alice", "#node-bob", "#drbd-link")
                .map(part -> window.part(Node.class, part).getAccessibleText()))
        .containsExactly(
            "alice, Active, Disk: in use", "bob, Standby, Disk: exact copy", "DRBD: mirroring");
  }

  @Test
  void theOutputOfANodeIsReadAsFarAsItIsInSight() {
    begin();
    window.runAll();
    window.await(() -> !window.work().isBusy());
    window.turnTo(ClusterPage.BUILD);
    window.click("#full-log-alice");
    window.draw();
    Node log = window.part(Node.class, "#log-alice");

    assertThat(log.getAccessibleText()).isEqualTo("Output from alice");
    assertThat((String) window.ask(() -> log.queryAccessibleAttribute(AccessibleAttribute.TEXT)))
        .contains("done on alice");
  }

  /// Presses Tab until the focus cycles, and returns the controls in focus order.
  private List<Node> tabbedThrough() {
    var seen = new ArrayList<Node>();
    Node first = window.ask(() -> window.stage().getScene().getFocusOwner());
    for (Node now = first; !seen.contains(now); ) {
      seen.add(now);
      window.press(KeyCode.TAB);
      now = window.ask(() -> window.stage().getScene().getFocusOwner());
    }
    assertThat(seen).as("it goes round").startsWith(first);
    return seen;
  }

  @Test
  void theTabulatorReachesEverythingOfTheClusterInTheOrderInWhichItIsRead() {
    build();
    window.await(() -> window.has("#action-switchover") && window.isFocused("#action-switchover"));

    List<Node> way = tabbedThrough();

    // In a toggle group, Tab stops only at the selected button; arrow keys reach the others.
    assertThat(way)
        .containsAll(
            window.ask(() -> Named.reachable(root())).stream()
                .filter(node -> !(node instanceof ToggleButton button && !button.isSelected()))
                .toList());
    assertThat(way.stream().map(Node::getId).filter(Objects::nonNull))
        .containsSubsequence(
            "action-switchover",
            "action-more",
            "show-crm-mon",
            "cluster-report",
            "probe-begin",
            "connection-copy",
            "home",
            "bell",
            "present");
    double height = window.ask(() -> window.stage().getScene().getHeight());
    for (Node stop : way) {
      Bounds place = window.ask(() -> stop.localToScene(stop.getLayoutBounds()));
      assertThat(place.getMinY()).as(Named.where(stop)).isBetween(0.0, height);
    }
  }

  private ScrollPane paneOf(String part) {
    return (ScrollPane) window.part(Node.class, part).getParent().getParent().getParent();
  }

  @Test
  void whatDoesNotFitIsScrolledByKeyboard() {
    watchUntil("#action-switchover");
    assertThat(window.ask(() -> paneOf("#cluster-events")).isFocusTraversable())
        .as("there is nothing to scroll")
        .isFalse();

    ClusterModel model = window.frame().cluster().orElseThrow().model();
    window.on(() ->
        IntStream.range(0, 40)
            .forEach(n -> model.addEvent(Message.of("ui.power.went-off", "node" + n), Tone.WARN)));
    ScrollPane text = window.ask(() -> paneOf("#cluster-events"));
    // The pane becomes focusable only after layout shows that its content overflows.
    window.await(text::isFocusTraversable);
    window.on(text::requestFocus);
    window.press(KeyCode.DOWN);
    assertThat(text.getVvalue()).isPositive();
  }
}
