package futago.slide;

import futago.engine.StepId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Which lines of a step's output matter, by the rules in `installer-resources/ui/gist.txt`.
public final class OutputRules {
  /// A command can print many lines.
  private static final Map<StepId, OutputRules> OF_STEPS = new ConcurrentHashMap<>();

  private final GistRules rules;

  private OutputRules(StepId step) {
    rules = GistRules.of(step);
  }

  public static OutputRules of(StepId step) {
    return OF_STEPS.computeIfAbsent(step, OutputRules::new);
  }

  /// Whether the line is a result to point at.
  public boolean marks(String line) {
    return rules.matches(GistRules.Kind.MARKS, line);
  }

  /// Whether the line would only distract from the result.
  public boolean folds(String line) {
    return rules.matches(GistRules.Kind.FOLDS, line);
  }
}
