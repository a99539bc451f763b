package futago.ui.frame;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Prints how long a participant waits for the simulation, from the Home page to the end of the
/// exercises: `mvn test -Dfutago.groups=benchmark -Dtest=WorkshopBenchmark`.
@Tag("benchmark")
class WorkshopBenchmark extends WindowFixture {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  @Test
  void allSixExercisesAtNormalSpeed() {
    var steps = new WorkshopSteps(window, TIMEOUT, _ -> {});
    long begun = System.nanoTime();
    window.click("#enter-today");
    steps.build();
    report("the cluster is built", begun);
    window.click("#start-exercises");
    steps.allExercises();
    report("all exercises are done", begun);
  }

  private static void report(String milestone, long begun) {
    long seconds = Duration.ofNanos(System.nanoTime() - begun).toSeconds();
    System.out.printf("%s after %d s%n", milestone, seconds);
  }

  @Test
  void ownRowSurvives() {
    var steps = new WorkshopSteps(window, Duration.ofMinutes(5), _ -> {});
    long begun = System.nanoTime();

    window.click("#enter-today");
    steps.build();
    steps.ownRowSurvives("Will this row survive?");

    System.out.printf(
        "From Home to the surviving row: %d s%n",
        Duration.ofNanos(System.nanoTime() - begun).toSeconds());
  }
}
