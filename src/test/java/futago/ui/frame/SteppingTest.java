package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.spec.PlatformName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// An attendee steps through the build of simulated nodes, and types on them.
class SteppingTest extends WindowFixture {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final double SPEED = 40;

  private final List<String> unreadable = new ArrayList<>();
  private BuildWalk walk;

  @BeforeEach
  void createWalk() {
    walk = new BuildWalk(window, TIMEOUT);
  }

  private Map<String, String> stepThrough(PlatformName platform) throws Exception {
    SimulatedPair.open(window, platform, SPEED);
    var pictures = new PictureSeries(window, "step-" + platform);
    return walk.toTheEnd(screen ->
        walk.unreadable(
                look -> pictures.accept(screen + "-" + look),
                ".slide-scroll",
                ".terminal",
                "#introduction")
            .forEach(text -> unreadable.add(screen + ", " + text)));
  }

  @Test
  @Tag("slow")
  void eachResultOfTheTalkIsOnTheScreenOfItsStep() throws Exception {
    Map<String, String> results = stepThrough(PlatformName.EL6_HEARTBEAT);

    assertThat(results.get("install.postgresql-group")).contains("Complete!");
    assertThat(results.get("install.drbd-off")).containsPattern("drbd +0:off 1:off 2:off");
    assertThat(results.get("ossettings.rsyslog")).contains("OK");
    assertThat(results.get("heartbeat.start")).contains("Done.", "Online: [ alice bob ]");
    assertThat(results.get("drbd.start"))
        .contains("successfully created", "Inconsistent/Inconsistent");
    assertThat(results.get("drbd.initial-sync")).contains("sync'ed:", "UpToDate/UpToDate");
    assertThat(results.get("drbd.mount")).containsPattern("/dev/drbd0 .* /mnt/pgsql-data");
    assertThat(results.get("postgresql.initdb")).contains("Success.", "PG_VERSION");
    assertThat(results.get("postgresql.start")).contains("server started", "PostgreSQL 9.3");
    assertThat(results.get("postgresql.stop")).contains("server stopped");
    assertThat(results.get("pacemaker.running")).contains("Masters: [ ", "Started ");
    assertThat(results).doesNotContainKey("ossettings.old-secrets");
    assertThat(unreadable).isEmpty();
  }

  @Test
  @Tag("slow")
  void todaysStackHasTheSameResults() throws Exception {
    BuildWalk.assertTodaysResults(stepThrough(PlatformName.DEBIAN_COROSYNC));
    assertThat(unreadable).isEmpty();
  }

  @Test
  @Tag("medium")
  void aFinishedStepKeepsItsOutputAndItsRoles() throws Exception {
    SimulatedPair.open(window, PlatformName.DEBIAN_COROSYNC, SPEED);
    window.click("#introduction-skip");
    window.select("verify.switchover");
    window.click("#run-step");
    window.await(TIMEOUT, window::isReady);

    assertThat(walk.highlighted()).contains("Started bob");
    assertThat(window.words("#pane-bob")).startsWith("ACT");
    assertThat(window.place("#layer-address").getMinX())
        .isGreaterThan(window.place("#stack").getCenterX());
    assertThat(window.visibleWords("#pane-alice")).noneMatch(line -> line.contains("verified"));

    window.select("drbd.mount");
    assertThat(walk.highlighted()).startsWith("/dev/drbd0");
    assertThat(window.words("#pane-alice")).startsWith("ACT");
    window.click("#full-log-alice");
    window.draw();
    assertThat(window.visibleWords("#pane-alice")).anyMatch(line -> line.contains("Started bob"));
  }

  @Test
  @Tag("medium")
  void anAttendeeTypesAndReadsTheLogOfAFailover() throws Exception {
    SimulatedPair.open(window, PlatformName.DEBIAN_COROSYNC, SPEED);
    SimulatedPair.build(window);
    window.turnTo(ClusterPage.BUILD);
    List<String> suggestions =
        window.part(MenuButton.class, "#suggestions-alice").getItems().stream()
            .map(MenuItem::getText)
            .toList();
    assertThat(suggestions).contains("crm_mon -1 -r", "tail /var/log/ha-log");
    for (String command : suggestions) {
      assertThat(walk.type("alice", command, "")).doesNotContain("not model", "not found");
    }

    walk.type("alice", "cd /mnt/pgsql-data; crm_mon", "Online: [ alice bob ]");
    walk.type("alice", "ls", "data");
    walk.type("alice", "top", "The simulation does not model this command");

    window.turnTo(ClusterPage.CLUSTER);
    window.click("#power-alice");
    window.await(TIMEOUT, () -> window.says("#now", "bob took over"));
    window.turnTo(ClusterPage.BUILD);
    assertThat(window.words("#pane-bob")).startsWith("ACT");
    assertThat(
            walk.type("bob", "tail -n 14 /var/log/ha-log", "start operation for pgsql on bob: ok"))
        .contains("Node alice state is now lost", "Promote drbd (bob)");
    walk.type("alice", "df", "powered off");
  }

  @Test
  @Tag("medium")
  void crmMonFitsAndShowsBothSidesOfASplitBrain() throws Exception {
    SimulatedPair.open(window, PlatformName.DEBIAN_COROSYNC, SPEED);
    SimulatedPair.build(window);
    var pictures = new PictureSeries(window, "crm-mon");
    window.click("#show-crm-mon");
    assertThat(window.has("#crm-mon-alice") ^ window.has("#crm-mon-bob")).isTrue();
    assertThat(window.has("#crm-mon .changed")).isFalse();
    unreadable.addAll(walk.unreadable(pictures, ".crm-column"));

    window.fire("#power-line");
    window.await(TIMEOUT, () -> window.has("#crm-mon-bob .changed"));
    window.await(TIMEOUT, () -> window.says("#crm-mon-bob", "Started bob"));

    assertThat(window.visibleWords("#crm-mon"))
        .contains("alice# crm_mon -r", "bob# crm_mon -r")
        .anyMatch(line -> line.contains("OFFLINE: [ bob ]"))
        .anyMatch(line -> line.contains("OFFLINE: [ alice ]"));
    assertThat(window.text("#crm-mon-alice .state-bad")).containsAnyOf("OFFLINE", "quorum");
    unreadable.addAll(walk.unreadable(pictures, ".crm-column"));
    window.press(KeyCode.F5);
    window.await(() -> !window.has(".top-bar"));
    unreadable.addAll(walk.unreadable(pictures, ".crm-column"));
    assertThat(unreadable).isEmpty();
  }
}
