package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.practice.workshop.SimulatedPracticeHosts;
import futago.simulator.Simulation;
import futago.simulator.machine.Faults;
import futago.spec.PlatformName;
import futago.spec.SpecReader;
import futago.spec.SpecWriter;
import futago.ui.Picturing;
import futago.ui.PngFile;
import futago.ui.theme.Theme;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Saves the manual's screenshots to `target/screenshots`, from real runs on simulated nodes.
@Timeout(400)
class SimulatedScreenshots extends WindowFixture {
  private static final Path OUT = Path.of("target/screenshots");
  private static final Duration LONG = Duration.ofMinutes(3);

  /// Simulated seconds per real second, slow enough to capture an operation in progress.
  private static final double SPEED = 20;

  private void switchOver() {
    window.click("#action-switchover");
    window.click("#action-yes");
    window.await(LONG, () -> window.has("#action-close"));
  }

  private void awaitSaid(String part, String words) {
    window.await(LONG, () -> window.words(part).contains(words));
  }

  @Test
  void fromTheWelcomeToTheCluster() throws Exception {
    picture("real-welcome", Locale.ENGLISH, Theme.LIGHT);
    SimulatedPair.open(window, PlatformName.DEBIAN_COROSYNC, SPEED);
    window.select("drbd.initial-sync");
    window.fire("#run-step");
    window.await(LONG, window::isReady);
    picture("real-running", Locale.ENGLISH, Theme.LIGHT);
    window.fire("#run-all");
    window.await(LONG, () -> window.has("#node-alice") || window.has("#failure-card"));
    assertThat(window.has("#failure-card")).isFalse();
    window.await(LONG, () -> window.says("#now", "All is well"));
    window.click("#tab-sql");
    new WorkshopSteps(window, LONG, _ -> {}).insert("Hello, audience!");
    switchOver();
    inAllLooks("switched");
    window.click("#action-close");
    window.click("#tab-events");
    // The status from before the switchover might still be displayed.
    window.await(LONG, () -> window.says("#now", "All is well: the database is running on bob"));
    picture("real-cluster", Locale.ENGLISH, Theme.LIGHT);
    window.turnTo(ClusterPage.OPERATIONS);
    window.fire("#operations-backups");
    inAllLooks("outline");
    window.turnTo(ClusterPage.CLUSTER);
    window.fire("#power-line");
    inAllLooks("cut");
  }

  @Test
  void threeMachinesWithLongNames() throws Exception {
    PlatformName platform = PlatformName.DEBIAN_COROSYNC;
    String json =
        SpecWriter.write(SimulatedPracticeHosts.equippedExample(platform))
            .replace("\"alice\"", "\"accounting-database-01\"")
            .replace("\"bob\"", "\"accounting-database-02\"");
    Simulation simulation = Simulation.start(SpecReader.parse(json), platform, 2 * SPEED);
    PlannedCluster opened = SimulationLauncher.open(simulation, SPEED);
    window.on(() -> window.frame().open(opened));
    window.await(LONG, window::isReady);
    window.fire("#run-all");
    window.await(LONG, () -> window.has("#now") && window.says("#now", "All is well"));
    window.turnTo(ClusterPage.OPERATIONS);
    window.fire("#operations-protection");
    new WorkshopSteps(window, LONG, _ -> {}).add("#add-witness");
    window.await(LONG, () -> window.has("#power-witness"));
    window.fire("#power-witness");
    window.await(LONG, () -> window.says("#now", "witness is powered off"));
    inAllLooks("long-names");
  }

  @Test
  void aFailureOnTheWay() throws Exception {
    SimulatedPair.open(window, PlatformName.EL6_HEARTBEAT, SPEED * 3)
        .faults("bob")
        .add(
            command -> command.startsWith("drbdadm create-md"),
            new Faults.Fail(20, "open(/dev/loop0) failed: Device or resource busy"));
    window.click("#run-all");
    window.await(LONG, () -> window.has("#failure-card"));
    picture("real-failed", Locale.JAPANESE, Theme.DARK);
  }

  @Test
  void aMeasuringAndADrill() throws Exception {
    SimulatedPair.open(window, PlatformName.DEBIAN_COROSYNC, SPEED / 2);
    SimulatedPair.build(window);
    window.click("#probe-begin");
    window.await(LONG, () -> window.words("#probe").stream().anyMatch(words -> !words.isEmpty()));
    switchOver();
    window.await(LONG, () -> window.has("#probe-year"));
    picture("real-measured", Locale.ENGLISH, Theme.LIGHT);
    window.click("#action-close");
    window.click("#probe-stop");
    awaitSaid("#probe", "Lost rows: 0");
    window.drill("power-off");
    window.await(LONG, () -> window.isOn("#drill-run"));
    window.click("#drill-run");
    picture("real-drill-asked", Locale.JAPANESE, Theme.DARK);
    window.click("#drill-yes");
    window.await(LONG, () -> window.words("#drill-phases").size() >= 4);
    picture("real-drill-running", Locale.ENGLISH, Theme.LIGHT);
    window.await(LONG, () -> window.has("#drill-outcome"));
    picture("real-drill-ended", Locale.ENGLISH, Theme.LIGHT);
    picture("real-drill-ended-ja", Locale.JAPANESE, Theme.DARK);
  }

  /// Captures each status message during a failover and a network partition.
  @Test
  void aPowerCutAndACutLine() throws Exception {
    window.fire("#enter-simulated");
    window.await(LONG, window::isReady);
    picture("real-first", Locale.ENGLISH, Theme.LIGHT);
    SimulatedPair.build(window);
    picture("real-built", Locale.ENGLISH, Theme.LIGHT);
    window.layOut(1024, 700);
    row("1-off", "#power-alice", "bob took over at");
    row("2-on", "#power-alice", "All is well");
    row("3-cut", "#power-line", "plit brain");
  }

  private void row(String name, String button, String end) throws Exception {
    window.fire(button);
    for (int number = 1; !window.says("#now", end); number++) {
      String before = sentence();
      window.await(LONG, () -> !sentence().equals(before));
      picture("real-row-%s-%02d".formatted(name, number), Locale.ENGLISH, Theme.LIGHT);
    }
  }

  private void inAllLooks(String name) throws Exception {
    for (int[] size : Picturing.SIZES) {
      window.layOut(size[0], size[1]);
      Picturing.inAllLooks(
          name,
          size,
          (language, theme) -> {
            window.speak(language);
            window.on(() -> window.frame().theme().set(theme));
            window.settle();
            return window.snapshot();
          });
    }
    window.layOut(1280, 800);
    window.speak(Locale.ENGLISH);
  }

  private String sentence() {
    return window.text(".now-what").replaceAll("[0-9]", "");
  }

  private void picture(String name, Locale language, Theme theme) throws Exception {
    Files.createDirectories(OUT);
    window.speak(language);
    window.on(() -> window.frame().theme().set(theme));
    window.settle();
    PngFile.save(window.snapshot(), OUT.resolve(name + ".png"));
  }
}
