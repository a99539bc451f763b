package futago.endtoend;

import static futago.endtoend.LabCluster.log;
import static org.assertj.core.api.Assertions.assertThat;

import futago.engine.RunEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// A cluster that 1.0.0 built gets the record from `apply`, while an application writes. It needs
/// `-Dfutago.lab.builtBy`, also with a reused lab.
@Tag("lifecycle")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
class RecordUpgradeLabTest {
  /// `-Dfutago.failovers=N` sets how many failovers are timed, both before and after.
  private static final int FAILOVERS = Integer.getInteger("futago.failovers", 1);

  /// `-Dfutago.killedSteps=REGEX` selects the steps in which `apply` is killed.
  private static final String KILLED_STEPS = System.getProperty("futago.killedSteps", ".*");

  private static final Duration EXIT_TIMEOUT = Duration.ofMinutes(1);

  @RegisterExtension private static final RecommendedCluster CLUSTER = RecommendedCluster.asBuilt();

  private final RunningApplication application = CLUSTER.application();
  private final ApplicationClient client = CLUSTER.client();
  private final LabMachines machines = CLUSTER.machines();

  @Test
  @Order(1)
  void failoversBefore() throws Exception {
    for (String node : CLUSTER.nodes()) {
      machines.run(node, "[ ! -e %s ]".formatted(WitnessRecord.PROGRAM));
    }

    timeFailovers("without the record");
  }

  @Test
  @Order(2)
  void anInterruptedApplyAddsTheRecordWithoutARestart() throws Exception {
    String serverStart = client.serverStartTime();
    List<Optional<String>> boots = bootIds();
    Instant start = Instant.now();
    var killedIn = new LinkedHashSet<String>();

    while (killInAnotherStep(killedIn)) {
      application.awaitWrites();
      assertThat(client.serverStartTime()).as("after %s", killedIn).isEqualTo(serverStart);
    }

    log(
        "measured: apply was killed in %s, and took %s"
            .formatted(killedIn, LabCluster.since(start)));
    assertThat(killedIn).isNotEmpty();
    application.longestPauseSince(start);
    application.assertHealthyAndComplete();
    assertThat(client.serverStartTime()).isEqualTo(serverStart);
    assertThat(bootIds()).isEqualTo(boots);
    for (String node : CLUSTER.nodes()) {
      assertThat(machines.run(node, WitnessRecord.PROGRAM + " show"))
          .containsPattern("holders \\w+,\\w+");
      assertThat(machines.run(node, "crm_attribute -Gq -n no-quorum-policy")).isEqualTo("freeze");
    }
    assertThat(CLUSTER.succeeds("apply", "--yes")).contains("Nothing to do");
  }

  /// Runs `apply`, and kills it after the first change of a step in which it was not yet killed.
  ///
  /// @return false if no such step was left, and the run has succeeded
  private static boolean killInAnotherStep(Set<String> killedIn) throws Exception {
    FutagoRun run = CLUSTER.start("apply", "--yes");
    if (run.await(events -> firstChange(events, killedIn).isPresent())
        && run.killAfter(Duration.ZERO)) {
      killedIn.add(firstChange(run.events(), killedIn).orElseThrow());
      log("apply is killed at " + run.lastStartedAction());
      return true;
    }
    assertThat(run.end(EXIT_TIMEOUT)).as(run.output()).isZero();
    return false;
  }

  private static Optional<String> firstChange(List<RunEvent> events, Set<String> killedIn) {
    return events.stream()
        .filter(RunEvent.ActionFinished.class::isInstance)
        .map(RunEvent.ActionFinished.class::cast)
        .filter(RunEvent.ActionFinished::changed)
        .map(action -> action.step().value())
        .filter(step -> step.matches(KILLED_STEPS) && !killedIn.contains(step))
        .findFirst();
  }

  private List<Optional<String>> bootIds() throws Exception {
    return List.of(
        machines.bootId(CLUSTER.nodes().getFirst()), machines.bootId(CLUSTER.nodes().getLast()));
  }

  @Test
  @Order(3)
  void failoversAfter() throws Exception {
    timeFailovers("with the record");
  }

  private void timeFailovers(String condition) throws Exception {
    var seconds = new Samples();
    for (int done = 0; done < FAILOVERS; done++) {
      String active = client.servingHost();
      Instant cut = Instant.now();
      CLUSTER.cutPower(active);
      seconds.add(application.longestPauseSince(cut).toMillis() / 1000.0);
      assertThat(client.servingHost()).isEqualTo(CLUSTER.peerOf(active));
      CLUSTER.restorePower(active);
      application.assertRedundantAndComplete();
    }
    log("measured: median of %d failovers %s: %s s".formatted(FAILOVERS, condition, seconds));
  }
}
