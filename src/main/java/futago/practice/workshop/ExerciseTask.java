package futago.practice.workshop;

import futago.text.Message;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// One thing to do or to wait for in an exercise.
public enum ExerciseTask {
  HEALTHY,
  WRITE,
  SWITCH_OVER,
  POWER_OFF,
  AWAIT_FAILOVER,
  POWER_ON,
  KILL,
  AWAIT_RESTART,
  CLEAN_UP,
  SPLIT,
  WRITE_ON_BOTH,
  DIVERGED,
  RECONNECT,
  REPAIR,
  PROTECT,
  CUT_PROTECTED,
  REJOIN;

  /// The instruction.
  ///
  /// @param active the node that was active when the exercise began
  public Message text(String active, String standby) {
    return Message.of(
        "workshop.task." + name().toLowerCase(Locale.ROOT).replace('_', '-'), active, standby);
  }

  /// Whether the task only waits for a healthy cluster, so that no fault can spoil it.
  public boolean awaitsRecovery() {
    return Set.of(HEALTHY, POWER_ON, RECONNECT, REPAIR, PROTECT, REJOIN).contains(this);
  }

  /// Whether the task only establishes the state in which the exercise begins.
  public boolean isPreparation() {
    return this == HEALTHY || this == DIVERGED;
  }

  /// Whether the cluster's state shows that the task is done.
  ///
  /// @param start the situation when the exercise's first task was done
  /// @param previous the situation when the preceding task was done
  boolean isDone(Situation start, Situation previous, Situation now) {
    return switch (this) {
      case HEALTHY -> now.built() && now.isHealthy();
      case POWER_ON, REJOIN -> now.isHealthy();
      case WRITE -> now.returnsRowsSince(start);
      case SWITCH_OVER -> now.hasMovedSince(start) && now.isHealthy();
      // A fence device can power the node on again before it is seen to be off.
      case POWER_OFF ->
          now.off().stream().allMatch(node -> start.server().equals(Optional.of(node)))
              && now.powerCuts().stream()
                  .skip(previous.powerCuts().size())
                  .anyMatch(node -> start.server().equals(Optional.of(node)));
      case AWAIT_FAILOVER -> now.hasMovedSince(start);
      case KILL -> now.kills() > previous.kills();
      // The first read might have started before the kill.
      case AWAIT_RESTART ->
          now.book().reads() > previous.book().reads() + 1 && now.returnsRowsSince(start);
      case CLEAN_UP ->
          now.isHealthy()
              && now.status()
                  .currentView()
                  .filter(view -> view.failedActions().isEmpty())
                  .isPresent();
      case SPLIT -> now.hasTwoServers();
      case WRITE_ON_BOTH, DIVERGED -> now.book().hasDiverged();
      case RECONNECT -> now.cut() == NetworkCut.NONE && !now.status().partitioned();
      case REPAIR -> now.isHealthy();
      case PROTECT -> now.isProtected() && now.isHealthy();
      case CUT_PROTECTED ->
          now.cut() == NetworkCut.ALL && now.hasOneSurvivor() && now.returnsRowsSince(start);
    };
  }
}
