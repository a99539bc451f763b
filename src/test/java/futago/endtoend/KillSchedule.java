package futago.endtoend;

import static futago.endtoend.LabCluster.log;
import static org.assertj.core.api.Assertions.assertThat;

import futago.engine.RunEvent;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/// Kills successive `futago` processes at random points, spread evenly over the measured duration
/// of an uninterrupted `apply` in the lab.
final class KillSchedule {
  private static final Path MEASURED = Path.of("src/test/resources/endtoend/undisturbed-steps.txt");

  private KillSchedule() {}

  /// A point at which to kill the process.
  ///
  /// @param step the step that the run must have reached
  /// @param after the delay after reaching that step
  record Kill(String step, Duration after) {
    @Override
    public String toString() {
      return "%s + %.1f s".formatted(step, after.toMillis() / 1000.0);
    }
  }

  private record StepStart(double second, String step) {}

  /// Draws kill points in order, one from each of `count` equal time intervals.
  static List<Kill> draw(Random random, int count) throws IOException {
    List<StepStart> timetable =
        Files.readAllLines(MEASURED, StandardCharsets.UTF_8).stream()
            .filter(line -> !line.startsWith("#"))
            .map(line -> line.split(" ", -1))
            .map(words -> new StepStart(Double.parseDouble(words[0]), words[1]))
            .toList();
    double first = timetable.getFirst().second();
    double all = timetable.getLast().second() - first;
    var kills = new ArrayList<Kill>();
    for (int i = 0; i < count; i++) {
      double moment = first + all * (i + random.nextDouble()) / count;
      StepStart step =
          timetable.stream()
              .filter(came -> came.second() <= moment)
              .reduce((_, later) -> later)
              .orElseThrow();
      kills.add(new Kill(step.step(), Duration.ofMillis((long) ((moment - step.second()) * 1000))));
    }
    return List.copyOf(kills);
  }

  /// Returns the kill points before the given step, or those from that step on.
  static List<Kill> part(List<Kill> kills, String step, boolean before) throws IOException {
    List<String> steps =
        Files.readAllLines(MEASURED, StandardCharsets.UTF_8).stream()
            .map(line -> line.substring(line.indexOf(' ') + 1))
            .toList();
    assertThat(steps).contains(step);
    return kills.stream()
        .filter(kill -> steps.indexOf(kill.step()) < steps.indexOf(step) == before)
        .toList();
  }

  /// Starts the same command repeatedly and kills each run at its kill point. The final run must
  /// succeed.
  ///
  /// @param pace timeline seconds per real second
  /// @return the number of runs killed, which is lower than requested if a run finished first
  static int survive(
      List<Kill> kills,
      FutagoRun.Launch way,
      List<String> arguments,
      double pace,
      Duration deadline)
      throws Exception {
    int killed = 0;
    for (Kill kill : kills) {
      FutagoRun run = way.start(arguments);
      boolean came = run.await(FutagoRun.hasReached(kill.step()));
      if (!came || !run.killAfter(Duration.ofMillis((long) (kill.after().toMillis() / pace)))) {
        assertThat(run.end(deadline)).as(run.output()).isZero();
        log("not killed: it was done before " + kill);
        return killed;
      }
      killed++;
      // The journal must be readable even if the process was killed during a write.
      List<RunEvent> journal = run.events();
      assertThat(journal.getFirst()).isInstanceOf(RunEvent.RunStarted.class);
      log("killed at " + kill + ": " + run.lastStartedAction());
    }
    FutagoRun last = way.start(arguments);
    assertThat(last.end(deadline)).as(last.output()).isZero();
    assertThat(last.events().getLast()).isInstanceOf(RunEvent.RunFinished.class);
    return killed;
  }
}
