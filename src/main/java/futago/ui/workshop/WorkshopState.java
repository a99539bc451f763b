package futago.ui.workshop;

import futago.practice.workshop.Attempt;
import futago.practice.workshop.Exercise;
import futago.practice.workshop.GuestBookState;
import futago.ui.theme.Value;
import java.util.Optional;

/// What the user has done on a practice cluster. It outlives the cluster's views, which are
/// replaced when a protection is added.
///
/// @param exercise the selected exercise
/// @param attempt the progress in it; empty until the user has made a prediction
public record WorkshopState(
    Value<GuestBookState> book, Value<Exercise> exercise, Value<Optional<Attempt>> attempt) {
  public WorkshopState() {
    this(
        new Value<>(GuestBookState.UNREAD),
        new Value<>(Exercise.SWITCHOVER),
        new Value<>(Optional.empty()));
  }
}
