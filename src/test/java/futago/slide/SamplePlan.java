package futago.slide;

import futago.engine.Plan;
import futago.engine.Stage;
import futago.engine.Step;
import futago.spec.ClusterSpec;
import futago.spec.ExampleSpec;
import futago.spec.PlatformName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/// Builds test plans for the two nodes of the 2014 talk.
public final class SamplePlan {
  private SamplePlan() {}

  /// Returns the talk's cluster on Debian 12.
  public static ClusterSpec spec() {
    return ExampleSpec.of(Optional.of(PlatformName.DEBIAN_COROSYNC));
  }

  /// Builds a plan from the steps, grouped into stages by the prefix of their ids.
  public static Plan of(Step... steps) {
    var stages = new LinkedHashMap<String, List<Step>>();
    for (Step step : steps) {
      stages.computeIfAbsent(step.id().stage(), _ -> new ArrayList<>()).add(step);
    }
    return new Plan(
        spec(),
        stages.entrySet().stream()
            .map(entry -> new Stage(entry.getKey(), entry.getValue()))
            .toList());
  }
}
