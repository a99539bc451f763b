package futago.practice.workshop;

import futago.spec.Advice;
import futago.spec.ClusterSpec;
import futago.text.Message;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The guided exercises, in their order. Each begins with a prediction, which is compared with what
/// the cluster really did.
public enum Exercise {
  SWITCHOVER(ExerciseTask.HEALTHY, ExerciseTask.WRITE, ExerciseTask.SWITCH_OVER),
  POWER_LOSS(
      ExerciseTask.HEALTHY,
      ExerciseTask.WRITE,
      ExerciseTask.POWER_OFF,
      ExerciseTask.AWAIT_FAILOVER,
      ExerciseTask.POWER_ON),
  KILLED_SERVER(
      ExerciseTask.HEALTHY,
      ExerciseTask.WRITE,
      ExerciseTask.KILL,
      ExerciseTask.AWAIT_RESTART,
      ExerciseTask.CLEAN_UP),
  SPLIT_BRAIN(ExerciseTask.HEALTHY, ExerciseTask.SPLIT, ExerciseTask.WRITE_ON_BOTH),
  REPAIR(ExerciseTask.DIVERGED, ExerciseTask.RECONNECT, ExerciseTask.REPAIR),
  PROTECTION(
      ExerciseTask.PROTECT, ExerciseTask.WRITE, ExerciseTask.CUT_PROTECTED, ExerciseTask.REJOIN);

  /// The number of possible predictions of each exercise.
  public static final int CHOICES = 2;

  @SuppressWarnings("ImmutableEnumChecker") // the list is unmodifiable
  private final List<ExerciseTask> tasks;

  Exercise(ExerciseTask... tasks) {
    this.tasks = List.of(tasks);
  }

  public List<ExerciseTask> tasks() {
    return tasks;
  }

  public Message title() {
    return text("title");
  }

  public Message goal() {
    return text("goal");
  }

  /// One sentence to remember.
  public Message lesson() {
    return text("lesson");
  }

  public Message question() {
    return text("question");
  }

  /// Returns a possible prediction by its index, from 0.
  public Message choice(int index) {
    return text("choice-" + index);
  }

  /// Returns why the exercise cannot be done on this cluster, if it cannot.
  ///
  /// @param isProtected whether fencing or a witness is in effect
  /// @param equipped the cluster with every protection that can be added
  public Optional<Message> obstacle(boolean isProtected, ClusterSpec equipped) {
    return switch (this) {
      case SWITCHOVER, POWER_LOSS, KILLED_SERVER -> Optional.empty();
      case SPLIT_BRAIN, REPAIR ->
          Optional.of(Message.of("workshop.obstacle.protected")).filter(_ -> isProtected);
      case PROTECTION ->
          Optional.of(Message.of("workshop.obstacle.no-protection"))
              .filter(_ -> !Advice.of(equipped).isSafe());
    };
  }

  /// Returns the choice that came true.
  int outcome(Situation start, Situation end) {
    boolean second =
        switch (this) {
          case SWITCHOVER -> end.hasLostRowsSince(start);
          case POWER_LOSS, PROTECTION -> !end.hasLostRowsSince(start);
          case KILLED_SERVER -> end.server().equals(start.server());
          case SPLIT_BRAIN -> !end.book().hasDiverged();
          case REPAIR -> end.hasLostRowsSince(start);
        };
    return second ? 1 : 0;
  }

  /// Returns two sentences on what happened.
  Message explanation(Situation start, Situation end) {
    if (this == KILLED_SERVER && !end.server().equals(start.server())) {
      return text("moved");
    }
    if (this != REPAIR && end.hasLostRowsSince(start)) {
      return Message.of("workshop.rows-were-lost");
    }
    return text("explanation");
  }

  private Message text(String part) {
    return Message.of(
        "workshop.exercise." + name().toLowerCase(Locale.ROOT).replace('_', '-') + "." + part);
  }
}
