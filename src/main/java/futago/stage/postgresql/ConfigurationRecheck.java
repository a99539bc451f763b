package futago.stage.postgresql;

import futago.command.EditFile;
import futago.command.FileScripts;
import futago.command.Probe;
import futago.command.Run;
import futago.engine.Step;
import futago.engine.StepState;
import futago.spec.NodeSpec;
import futago.stage.StepBuilder;
import java.util.List;
import java.util.stream.Stream;

/// Repeats the checks of earlier steps on whichever node has the data now. Those steps could do
/// nothing if the database was stopped, or if it has moved since the run began.
final class ConfigurationRecheck {
  private ConfigurationRecheck() {}

  /// Returns the step that repeats the checks.
  ///
  /// @param planned the node for which the steps were planned
  static StepBuilder of(List<Step> steps, NodeSpec planned) {
    return StepBuilder.of("pacemaker.in-effect")
        .probing(_ -> steps.stream().flatMap(step -> probes(step, planned)).distinct().toList())
        .doneWhen(context -> !context.managed())
        .missingIf(
            context ->
                steps.stream()
                    .map(step -> step.check(context.node(), context.facts(), context.all()))
                    .anyMatch(state -> !(state instanceof StepState.Satisfied)),
            "stage.missing.not-in-effect")
        .orDone()
        .runs(
            Run.script("echo 'The configuration of PostgreSQL is not yet in effect.' >&2; exit 1"));
  }

  private static Stream<Probe> probes(Step step, NodeSpec node) {
    if (!step.comparesFiles()) {
      return step.probes(node).stream();
    }
    Stream<Probe> files =
        step.actions(node).stream()
            .filter(EditFile.class::isInstance)
            .map(edit -> FileScripts.stateOf((EditFile) edit));
    return Stream.concat(step.probes(node).stream(), files);
  }
}
