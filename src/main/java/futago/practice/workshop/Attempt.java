package futago.practice.workshop;

import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The user's progress in one exercise.
///
/// @param prediction the index of the user's choice
/// @param milestones the situation in which each finished task was done
/// @param mistake the wrong move after which the exercise has just started over
public record Attempt(
    Exercise exercise, int prediction, List<Situation> milestones, Optional<Message> mistake) {
  public Attempt {
    milestones = List.copyOf(milestones);
  }

  public static Attempt begin(Exercise exercise, int prediction) {
    return new Attempt(exercise, prediction, List.of(), Optional.empty());
  }

  /// The current task; empty once the exercise is finished.
  public Optional<ExerciseTask> task() {
    return exercise.tasks().stream().skip(milestones.size()).findFirst();
  }

  /// Returns the progress after an observation. After a wrong move, the exercise starts over.
  public Attempt after(Situation now) {
    Optional<Message> wrong =
        task()
            .filter(_ -> !milestones.isEmpty() && !isDone(milestones, now))
            .flatMap(task -> WrongMoves.find(task, milestones.getFirst(), now));
    if (wrong.isPresent()) {
      return new Attempt(exercise, prediction, List.of(), wrong);
    }
    var reached = new ArrayList<>(milestones);
    while (reached.size() < exercise.tasks().size() && isDone(reached, now)) {
      reached.add(now);
    }
    return reached.size() == milestones.size()
        ? this
        : new Attempt(exercise, prediction, reached, mistake.filter(_ -> reached.size() <= 1));
  }

  private boolean isDone(List<Situation> reached, Situation now) {
    ExerciseTask task = exercise.tasks().get(reached.size());
    return reached.isEmpty()
        ? task.isDone(now, now, now)
        : task.isDone(reached.getFirst(), reached.getLast(), now);
  }

  /// The node that was active when the exercise began.
  public Optional<String> firstServer() {
    return milestones.stream().findFirst().flatMap(Situation::server);
  }

  /// The choice that came true. The exercise must be finished.
  public int outcome() {
    return exercise.outcome(milestones.getFirst(), milestones.getLast());
  }

  /// Whether the prediction came true. The exercise must be finished.
  public boolean wasPredicted() {
    return prediction == outcome();
  }

  /// Compares the prediction with the outcome. The exercise must be finished.
  public Message verdict() {
    Message outcome = exercise.choice(outcome());
    return wasPredicted()
        ? Message.of("workshop.right", outcome)
        : Message.of("workshop.wrong", exercise.choice(prediction), outcome);
  }

  /// What happened. The exercise must be finished.
  public Message explanation() {
    return exercise.explanation(milestones.getFirst(), milestones.getLast());
  }
}
