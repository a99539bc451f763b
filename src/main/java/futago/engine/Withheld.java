package futago.engine;

import java.util.Set;

/// The work that a run has no consent for. If a check finds such work pending, the run is refused.
///
/// @param steps the steps that must not be applied
/// @param reasons the message keys of the reasons for which no step may be applied
public record Withheld(Set<StepId> steps, Set<String> reasons) {
  public static final Withheld NOTHING = new Withheld(Set.of(), Set.of());

  boolean covers(StepId step, StepState.Missing missing) {
    return steps.contains(step) || reasons.contains(missing.why().key());
  }
}
