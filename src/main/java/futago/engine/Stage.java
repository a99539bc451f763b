package futago.engine;

import java.util.List;

/// A named sequence of steps, corresponding to one chapter of the 2014 talk.
///
/// @param name the stage's key, such as `drbd`
/// @param steps the steps, in order
public record Stage(String name, List<Step> steps) {
  public Stage {
    steps = List.copyOf(steps);
  }
}
