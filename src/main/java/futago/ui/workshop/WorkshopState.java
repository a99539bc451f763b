package futago.ui.workshop;

import futago.practice.workshop.Attempt;
import futago.practice.workshop.Exercise;
import futago.practice.workshop.GuestBookState;
import futago.practice.workshop.Protection;
import futago.ui.theme.Value;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/// What the user has done on a practice cluster. It outlives the cluster's views, which are
/// replaced when its protection changes.
public final class WorkshopState {
  final Value<Exercise> exercise = new Value<>(Exercise.SWITCHOVER);

  /// The progress in the selected exercise; empty until the user has made a prediction.
  final Value<Optional<Attempt>> attempt = new Value<>(Optional.empty());

  /// The last finished attempt of each exercise.
  final Map<Exercise, Attempt> finished = new EnumMap<>(Exercise.class);

  /// Whether the recap replaces the exercise.
  final Value<Boolean> showsRecap = new Value<>(false);

  /// The state to which the cluster is being restored.
  final Value<Optional<Recovery.Goal>> goal = new Value<>(Optional.empty());

  /// Whether the talk has started again, and the cluster has not been reset since.
  final Value<Boolean> awaitsReset = new Value<>(false);

  private final Value<GuestBookState> book = new Value<>(GuestBookState.UNREAD);
  private final Value<Optional<Protection.Change>> change = new Value<>(Optional.empty());

  public Value<GuestBookState> book() {
    return book;
  }

  /// The change of the protection that is being planned or applied.
  public Value<Optional<Protection.Change>> change() {
    return change;
  }
}
