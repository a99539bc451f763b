package futago.ui.build;

import futago.engine.StepId;
import futago.slide.StepOrigins;
import java.util.List;
import java.util.Optional;

/// The way from one of the talk's steps to the next.
///
/// @param additions Futago's steps on the way that have not run yet
/// @param stop the next step of the talk; empty after its last one
record Stepping(List<StepId> additions, Optional<StepId> stop) {
  /// Returns the way onward from a step, which is part of it unless it is one of the talk's.
  static Stepping from(StepId step, RunModel run) {
    List<StepId> steps = run.steps();
    int first = steps.indexOf(step) + (StepOrigins.isFromTalk(step) ? 1 : 0);
    List<StepId> rest = steps.subList(first, steps.size());
    return new Stepping(
        rest.stream()
            .takeWhile(each -> !StepOrigins.isFromTalk(each))
            .filter(each -> !run.isVisited(each))
            .toList(),
        rest.stream().filter(StepOrigins::isFromTalk).findFirst());
  }
}
