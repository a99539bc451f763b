package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.spec.PlatformName;
import java.time.Duration;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the GUI demo as a new user runs it: two clicks from the welcome page to a running
/// simulated cluster, and a third for a failover.
@Tag("slow")
class SimulationLauncherTest extends WindowFixture {
  /// A generous timeout; the demo takes one minute on an idle machine.
  private static final Duration LONG = Duration.ofMinutes(10);

  /// Presses Enter as soon as the button has the focus.
  private void enter(String button) {
    window.await(() -> window.isFocused(button));
    window.press(KeyCode.ENTER);
  }

  @Test
  void theKeyboardAloneLeadsToABuiltClusterThatFailsOver() {
    window.on(window.part(Node.class, "#enter-today")::requestFocus);
    enter("#enter-today");
    window.await(LONG, window::isReady);
    assertThat(window.work().slides().index().get()).isZero();
    assertThat(window.text("#notice-first")).contains("runs at 10× speed");

    window.await(() -> window.isFocused("#run-step"));
    window.press(KeyCode.TAB);
    window.press(KeyCode.TAB);
    assertThat(window.isFocused("#run-all")).isTrue();
    enter("#run-all");
    // The label shows the progress and the elapsed simulated time.
    window.await(LONG, () -> window.text("#progress").matches(".* · .*(?<! 0 s)"));
    window.await(LONG, () -> window.has("#node-alice") || window.has("#failure-card"));
    assertThat(window.has("#failure-card")).isFalse();
    assertThat(window.says("#notice-good", "The cluster was built")).isTrue();

    awaitSaid("#now", "All is well");
    window.await(LONG, () -> !virtualIpOn().isEmpty());
    String before = virtualIpOn();
    window.fire("#power-" + before);
    window.await(LONG, () -> !virtualIpOn().isEmpty() && !virtualIpOn().equals(before));
    window.await(LONG, () -> window.text("#outage-words").startsWith("Last outage: at most"));
    assertThat(window.text("#power-" + before)).isEqualTo("Power on " + before);
  }

  @Test
  void todaysSystemsAreALinkAway() {
    window.fire("#try-el-corosync");
    window.await(LONG, window::isReady);

    window.select("install.add-on");
    assertThat(title()).isEqualTo("Enable the High Availability repository");
  }

  /// Returns the node whose card holds the virtual IP, or an empty string while it is moving.
  private String virtualIpOn() {
    return Stream.of("alice", "bob")
        .filter(node -> window.has("#node-" + node + " .virtual-ip"))
        .findFirst()
        .orElse("");
  }

  @Test
  void aCutLineMakesASplitBrainWhoseRepairIsGuided() throws Exception {
    SimulatedPair.open(window, PlatformName.EL6_HEARTBEAT, 30);
    SimulatedPair.build(window);
    window.fire("#power-line");
    awaitSaid("#now", "the database might be running on both nodes");
    awaitSaid("#diagram", "network cut");
    window.await(LONG, () -> window.has("#action-repair"));
    window.fire("#action-repair");
    awaitSaid("#repair-network", "Reconnect the network");
    window.fire("#power-line");
    awaitSaid("#repair-network", "connected again");
    window.write("#repair-name", "bob");
    window.await(LONG, () -> !window.part(Node.class, "#action-yes").isDisabled());
  }

  @Test
  void twoNodesThatAreOffAreCalledSo() throws Exception {
    SimulatedPair.open(window, PlatformName.EL6_HEARTBEAT, 30);
    SimulatedPair.build(window);
    window.fire("#power-alice");
    window.fire("#power-bob");
    awaitSaid("#now", "Both nodes are powered off");
  }

  private void awaitSaid(String part, String words) {
    window.await(LONG, () -> window.says(part, words));
  }
}
