package futago.report.bundle;

import futago.engine.RunEvent;
import futago.engine.RunOutcome;
import futago.engine.StepId;
import futago.engine.StepOutcome;
import futago.engine.StepState;
import java.util.List;

/// Tells the runs of the current cluster from those of earlier clusters with the same name, which
/// share its journal directory. The runs must be offered from the newest to the oldest.
final class RecentRuns {
  private static final StepId INITDB = StepId.of("postgresql.initdb");

  private boolean isNewest = true;
  private boolean isBeforeInitdb;

  /// Whether this run, and therefore every older one, belongs to an earlier cluster.
  boolean isOfEarlierCluster(List<RunEvent> run) {
    boolean isEarlier =
        (!isNewest && hasRemovedCluster(run)) || (isBeforeInitdb && hadDatabase(run));
    isNewest = false;
    isBeforeInitdb |= lackedDatabase(run);
    return isEarlier;
  }

  private static boolean hasRemovedCluster(List<RunEvent> run) {
    return !run.isEmpty()
        && run.getFirst() instanceof RunEvent.RunStarted started
        && started.steps().stream().anyMatch(step -> step.stage().equals("remove"))
        && run.getLast() instanceof RunEvent.RunFinished(_, RunOutcome.Done _);
  }

  private static boolean lackedDatabase(List<RunEvent> run) {
    return run.stream()
        .anyMatch(event ->
            event instanceof RunEvent.Checked(_, StepId step, _, StepState.Missing _)
                && step.equals(INITDB));
  }

  /// All operations but `apply` and `remove` need a complete cluster. The journals of earlier
  /// releases do not name those two.
  private static boolean hadDatabase(List<RunEvent> run) {
    return run.stream()
        .anyMatch(event ->
            switch (event) {
              case RunEvent.RunStarted started ->
                  started.operation().filter(name -> !name.matches("apply|remove")).isPresent();
              case RunEvent.Finished step when step.step().equals(INITDB) ->
                  step.outcome() == StepOutcome.APPLIED || step.outcome() == StepOutcome.SATISFIED;
              default -> false;
            });
  }
}
