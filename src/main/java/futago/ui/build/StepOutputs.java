package futago.ui.build;

import futago.engine.StepId;
import futago.slide.OutputRules;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// What each step has printed on each node. Thread-safe.
public final class StepOutputs {
  private final Map<Place, StepOutput> outputs = new ConcurrentHashMap<>();

  private record Place(StepId step, String node) {}

  StepOutput at(StepId step, String node) {
    return outputs.computeIfAbsent(
        new Place(step, node), _ -> new StepOutput(OutputRules.of(step)));
  }

  /// Returns the last lines of each of the step's actions.
  public List<String> of(StepId step, String node) {
    return at(step, node).text();
  }
}
