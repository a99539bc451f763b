package futago.ui.workshop;

import futago.practice.workshop.NetworkCut;
import futago.practice.workshop.Protection;
import futago.practice.workshop.Situation;
import futago.text.Message;
import futago.ui.theme.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectProperty;

/// Brings a practice cluster from any state to a wanted one, one move per observation. Use on the
/// JavaFX thread only.
public final class Recovery {
  /// The cluster refuses actions while it is still reacting, so they are repeated.
  private static final Duration BETWEEN_ACTIONS = Duration.ofSeconds(8);

  private final Workshop workshop;
  private final WorkshopState state;
  private final Workshop.Host host;
  private final Value<Message> activity = new Value<>(Message.of("workshop.recovery.checking"));
  private final Value<Optional<Message>> failure = new Value<>(Optional.empty());
  private Instant nextAction = Instant.MIN;
  private boolean hasBuilt;

  /// A healthy cluster with further conditions.
  public enum Goal {
    HEALTHY,
    UNPROTECTED,
    PROTECTED,
    /// Unprotected, with the database on the first node, and without rows or events.
    RESET
  }

  Recovery(Workshop workshop, WorkshopState state, Workshop.Host host) {
    this.workshop = workshop;
    this.state = state;
    this.host = host;
    workshop.controls().failure().addListener((_, _, why) -> why.ifPresent(this::fail));
  }

  /// Starts to restore the cluster. The goal replaces any earlier one.
  public void request(Goal goal) {
    failure.set(Optional.empty());
    activity.set(Message.of("workshop.recovery.checking"));
    hasBuilt = false;
    state.goal.set(Optional.of(goal));
  }

  /// Notes that the talk starts again. The note lasts until [Goal#RESET] has been reached.
  public void requestReset() {
    state.awaitsReset.set(true);
    request(Goal.RESET);
  }

  public boolean awaitsReset() {
    return state.awaitsReset.get();
  }

  /// Makes no further move. One that is running is finished.
  public void cancel() {
    state.goal.set(Optional.empty());
  }

  public boolean isPending() {
    return state.goal.get().isPresent();
  }

  /// What is being done or waited for.
  public ReadOnlyObjectProperty<Message> activity() {
    return activity;
  }

  /// Why the last goal was given up.
  public ReadOnlyObjectProperty<Optional<Message>> failure() {
    return failure;
  }

  void fail(Message why) {
    if (isPending()) {
      failure.set(Optional.of(why));
      cancel();
    }
  }

  void observe(Situation now) {
    state
        .goal
        .get()
        .ifPresent(goal -> nextMove(goal, now).ifPresentOrElse(activity::set, this::cancel));
  }

  /// Makes the next move and describes it; empty if there is nothing left to do.
  private Optional<Message> nextMove(Goal goal, Situation now) {
    Optional<Protection.Change> change = state.change().get();
    if (change.isPresent() || host.isBusy()) {
      return change
          .map(Protection.Change::doing)
          .or(() ->
              Optional.of(now.built() ? activity.get() : Message.of("workshop.recovery.busy")));
    }
    if (goal == Goal.RESET && !now.built() && !now.status().hasResources() && now.off().isEmpty()) {
      // The talk is about to build the cluster.
      return Optional.empty();
    }
    return undoFaults(now)
        .or(() -> finishBuild(now))
        .or(() -> heal(now))
        .or(() -> adjustProtection(goal, now))
        .or(() -> goal == Goal.RESET ? reset(now) : Optional.empty());
  }

  private Optional<Message> undoFaults(Situation now) {
    if (now.cut() != NetworkCut.NONE) {
      workshop.controls().cut(NetworkCut.NONE);
      return Optional.of(Message.of("workshop.recovery.reconnect"));
    }
    List<String> off = workshop.controls().machinesOff();
    off.forEach(machine -> workshop.controls().power(machine, true));
    return Optional.of(Message.of("workshop.recovery.power-on", String.join(", ", off)))
        .filter(_ -> !off.isEmpty());
  }

  private Optional<Message> finishBuild(Situation now) {
    if (now.built() || now.status().splitBrain()) {
      return Optional.empty();
    }
    if (hasBuilt) {
      fail(Message.of("workshop.recovery.build-failed"));
    } else {
      hasBuilt = true;
      host.build();
    }
    return Optional.of(Message.of("workshop.recovery.build"));
  }

  private Optional<Message> heal(Situation now) {
    if (now.isHealthy() && !host.actions().hasRemedy()) {
      return Optional.empty();
    }
    String kept = now.server().orElse(now.spec().firstNode().name());
    if (host.actions().hasRemedy() && isActionDue(now)) {
      host.actions().remedy(List.of(now.peerOf(kept), kept));
    }
    return Optional.of(
        Message.of(
            now.status().splitBrain() ? "workshop.recovery.repair" : "workshop.recovery.healthy"));
  }

  private Optional<Message> adjustProtection(Goal goal, Situation now) {
    if (goal == Goal.PROTECTED && !now.isProtected()) {
      workshop.add(workshop.recommendedProtection().orElseThrow());
    } else if ((goal == Goal.UNPROTECTED || goal == Goal.RESET) && now.isProtected()) {
      workshop.removeProtection();
    }
    return state.change().get().map(Protection.Change::doing);
  }

  private Optional<Message> reset(Situation now) {
    String first = now.spec().firstNode().name();
    if (!now.server().equals(Optional.of(first))) {
      if (isActionDue(now)) {
        host.actions().switchOver();
      }
      return Optional.of(Message.of("workshop.recovery.switch-back", first));
    }
    if (!now.book().known().isEmpty()) {
      if (isActionDue(now)) {
        workshop.guestBook().clear(first);
      }
      return Optional.of(Message.of("workshop.recovery.clear"));
    }
    host.forgetHistory();
    state.attempt.set(Optional.empty());
    state.awaitsReset.set(false);
    return Optional.empty();
  }

  private boolean isActionDue(Situation now) {
    boolean due = !now.status().taken().isBefore(nextAction);
    if (due) {
      nextAction = now.status().taken().plus(BETWEEN_ACTIONS);
    }
    return due;
  }
}
