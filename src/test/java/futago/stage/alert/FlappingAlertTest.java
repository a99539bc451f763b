package futago.stage.alert;

import static futago.stage.alert.AlertCluster.only;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that a problem that comes and goes is no flood of alerts.
@Tag("slow")
class FlappingAlertTest {
  @TempDir private Path directory;
  private AlertCluster cluster;

  @BeforeEach
  void healthyCluster() throws Exception {
    cluster = new AlertCluster(directory).healthy();
  }

  @Test
  void aFlappingLinkIsNoFlood() throws Exception {
    var sent = new ArrayList<AlertCluster.Sent>();
    for (int time = 0; time < 12; time++) {
      cluster.shows("replication-cut");
      sent.addAll(cluster.after(10, 890));
      cluster.shows("healthy");
      sent.addAll(cluster.after(10, 890));
    }
    assertThat(sent).hasSizeBetween(7, 12);
    assertThat(only(cluster.after(3600))).startsWith("Resolved");
  }

  @Test
  void theBriefConstraintsOfManySwitchoversAreNotLeftOver() throws Exception {
    var sent = new ArrayList<AlertCluster.Sent>();
    for (int time = 0; time < 7; time++) {
      cluster.shows("moved-constraints-left");
      sent.addAll(cluster.after(10));
      cluster.shows("healthy");
      sent.addAll(cluster.after(10, 300));
    }
    assertThat(sent).noneMatch(message -> message.text().contains("left over"));

    cluster.shows("moved-constraints-left");
    assertThat(cluster.after(10, 60, 60)).anyMatch(message -> message.text().contains("left over"));
  }

  @Test
  void briefTakeoverProblemsAreNotReported() throws Exception {
    for (int time = 0; time < 7; time++) {
      cluster.flag("banned", true);
      assertThat(cluster.after(60)).isEmpty();
      cluster.flag("banned", false);
      assertThat(cluster.after(10, 300)).isEmpty();
    }
  }

  @Test
  void repeatedTakeoverProblemsAreNoFlood() throws Exception {
    var sent = new ArrayList<AlertCluster.Sent>();
    for (int time = 0; time < 10; time++) {
      cluster.flag("banned", true);
      sent.addAll(cluster.after(60, 60));
      cluster.flag("banned", false);
      sent.addAll(cluster.after(10, 1200));
    }
    assertThat(sent).as("five alerts and four resolutions").hasSize(9);
    assertThat(only(cluster.after(3600))).startsWith("Resolved");
  }

  @Test
  void aSwitchoverDoesNotDelayTheResolutionOfAFlappingConstraint() throws Exception {
    for (int time = 0; time < 6; time++) {
      cluster.shows("moved-constraints-left");
      cluster.after(10, 60, 60);
      cluster.shows("healthy");
      cluster.after(10, 60);
    }
    assertThat(cluster.after(3000)).isEmpty();
    cluster.shows("moved-constraints-left");
    assertThat(cluster.after(10)).isEmpty();
    cluster.shows("healthy");

    assertThat(only(cluster.after(10, 600))).startsWith("Resolved");
  }
}
