package futago.ui.frame;

import static org.assertj.core.api.Assertions.as;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import futago.operation.build.PostgresPassword;
import futago.simulator.SimulatedCluster;
import futago.spec.PlatformName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests the GUI end to end on two simulated nodes over SSH: installation from the form, a
/// switchover, and a node's failure and recovery.
@Timeout(300)
class SimulatedWindowTest {
  private static final Duration LONG = Duration.ofMinutes(2);

  @TempDir private Path home;

  @Tag("slow")
  @Test
  void fromTheFormToARunningClusterThatSurvives() throws Exception {
    try (var cluster = new SimulatedCluster(PlatformName.DEBIAN_COROSYNC)) {
      WindowContext context =
          TestWindow.context(
              home,
              Map.of(PostgresPassword.VARIABLE, "a password of postgres's"),
              (node, _, _) -> cluster.connect(node));
      try (var window = TestWindow.open(context, 1280, 800)) {
        var journey = new Journey(window, Path.of("target/journey"), LONG, LONG);
        journey.fillIn(cluster.simulation.spec());
        journey.testConnection();
        pickTheDisk(window);
        journey.toTheSlides();
        journey.build();
        assertThat(journey.switchOver()).anyMatch(words -> words.startsWith("Switched over."));
        assertThat(journey.pictures())
            .startsWith("01-welcome.png")
            .last(as(STRING))
            .endsWith("-switched.png");
        cluster.simulation.powerOff("bob");
        window.await(LONG, () -> window.says("#node-bob", "No response"));
        window.await(LONG, () -> journey.isOn("alice"));
        cluster.simulation.powerOn("bob");
        window.await(LONG, () -> window.says("#now", "would take over"));
      }
      // After a restart, the cluster opens without any further input.
      try (var window = TestWindow.open(context, 1280, 800)) {
        window.await(
            LONG,
            () ->
                window.has(".cluster-card")
                    && window.says(
                        ".cluster-card",
                        "The database is running on alice, and bob would take over"));
        window.click(".card-open");
        window.await(LONG, () -> window.has("#node-alice"));
      }
      cluster.everythingIsModelled();
    }
  }

  private static void pickTheDisk(TestWindow window) {
    window.write("#field-nodes-0-interface", "x");
    window.choose("#field-nodes-0-interface-choices", "#choice-eth0");
    assertThat(window.text("#field-nodes-0-interface")).isEqualTo("eth0");
    window.click("#wizard-next");
    window.write("#field-nodes-0-disk-device", "/dev/x");
    window.choose("#field-nodes-0-disk-device-choices", "#choice-dev-sdb1");
    assertThat(window.text("#field-nodes-0-disk-device")).isEqualTo("/dev/sdb1");
  }
}
