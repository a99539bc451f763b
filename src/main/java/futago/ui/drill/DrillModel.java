package futago.ui.drill;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.log.DebugLog;
import futago.operation.drill.Drill;
import futago.operation.drill.DrillEnvironment;
import futago.operation.drill.DrillLog;
import futago.operation.drill.DrillOptions;
import futago.operation.drill.DrillPlan;
import futago.operation.drill.DrillRefusedException;
import futago.operation.drill.DrillResult;
import futago.operation.drill.DrillRunner;
import futago.operation.drill.PowerControl;
import futago.spec.ClusterSpec;
import futago.text.AsciiNormalizer;
import futago.text.Message;
import futago.ui.theme.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import javafx.beans.property.ReadOnlyObjectProperty;

/// The selected drill and its state. Use on the JavaFX thread only; a drill runs on its own thread.
public final class DrillModel {
  private final DrillEnvironment environment;
  private final DrillRunner runner;
  private final DrillOptions options;
  private final DrillHistory history;
  private final DrillProgressModel progress;
  private final BooleanSupplier busyElsewhere;
  private final Executor fxExecutor;
  private final Value<Boolean> possible = new Value<>(false);
  private final Value<Drill> chosen = new Value<>(Drill.SWITCHOVER);
  private final Value<Optional<DrillPlan>> plan = new Value<>(Optional.empty());
  private final Value<State> state = new Value<>(new State.Choosing());
  private Optional<ClusterStatus> status = Optional.empty();
  private Optional<Thread> worker = Optional.empty();

  /// The state of the selected drill.
  public sealed interface State {
    /// The user is browsing the drills.
    record Choosing() implements State {}

    /// The drill awaits confirmation.
    ///
    /// @param plan the plan when the confirmation was requested
    record Confirming(DrillPlan.Ready plan) implements State {}

    /// The drill is running.
    ///
    /// @param stopping whether the user has canceled it and it is being rolled back
    record Running(Drill drill, boolean stopping) implements State {}

    /// The drill has finished.
    ///
    /// @param saveError why the result could not be saved; empty if it was saved
    record Ended(DrillResult result, Optional<Message> saveError) implements State {}

    /// The drill was rejected and changed nothing.
    record Refused(List<Finding> why) implements State {}

    /// A stale lock has kept the drill from starting, and the user can break it.
    ///
    /// @param confirmed the plan that the user has confirmed
    record Locked(Finding why, DrillPlan.Ready confirmed) implements State {}

    /// An internal error has ended the drill without a result.
    record Failed(Finding why) implements State {}
  }

  /// @param environment the cluster to run drills on
  /// @param log stores the results
  /// @param busyElsewhere whether another operation is running on the cluster
  /// @param fxExecutor schedules a task on the JavaFX thread
  public DrillModel(
      DrillEnvironment environment,
      DrillOptions options,
      DrillLog log,
      BooleanSupplier busyElsewhere,
      Executor fxExecutor) {
    this.environment = environment;
    this.runner = new DrillRunner(environment, Optional.of(log.state()));
    this.options = options;
    this.history = new DrillHistory(log, fxExecutor);
    this.progress = new DrillProgressModel(fxExecutor);
    this.busyElsewhere = busyElsewhere;
    this.fxExecutor = fxExecutor;
  }

  /// The selected drill.
  public ReadOnlyObjectProperty<Drill> chosen() {
    return chosen;
  }

  /// The selected drill's plan for the current status; empty before the first poll.
  ReadOnlyObjectProperty<Optional<DrillPlan>> plan() {
    return plan;
  }

  public ReadOnlyObjectProperty<State> state() {
    return state;
  }

  /// The progress of the current or most recent drill.
  DrillProgressModel progress() {
    return progress;
  }

  /// The results of all drills on this cluster.
  DrillHistory history() {
    return history;
  }

  /// The nodes' power control, if available.
  Optional<PowerControl> power() {
    return environment.power();
  }

  ClusterSpec spec() {
    return environment.spec();
  }

  /// Whether a drill is running.
  public boolean isBusy() {
    return worker.isPresent();
  }

  /// Whether the selected drill can start now.
  boolean isPossible() {
    return !isBusy()
        && !busyElsewhere.getAsBoolean()
        && plan.get().filter(DrillPlan.Ready.class::isInstance).isPresent();
  }

  /// The value of [#isPossible] at the last poll or selection.
  ReadOnlyObjectProperty<Boolean> possible() {
    return possible;
  }

  /// Updates the model with a polled status.
  public void update(ClusterStatus read) {
    status = Optional.of(read);
    if (!isBusy()) {
      replan();
    }
  }

  private void replan() {
    plan.set(status.map(read -> runner.plan(chosen.get(), read)));
    possible.set(isPossible());
    if (state.get() instanceof State.Confirming(DrillPlan.Ready shown)
        && plan.get().orElse(null) instanceof DrillPlan.Ready fresh
        && !shown.covers(fresh)) {
      state.set(new State.Refused(List.of(Finding.of("operation.changed"))));
    }
  }

  /// Selects a drill. Does nothing while a drill is running.
  public void choose(Drill drill) {
    if (!isBusy()) {
      chosen.set(drill);
      state.set(new State.Choosing());
      replan();
    }
  }

  /// Asks the user to confirm the selected drill.
  void requestConfirmation() {
    if (isPossible() && plan.get().orElseThrow() instanceof DrillPlan.Ready ready) {
      state.set(new State.Confirming(ready));
    }
  }

  /// Closes the confirmation or the result.
  void dismiss() {
    if (!isBusy()) {
      state.set(new State.Choosing());
    }
  }

  /// Closes the confirmation or the result, or stops the running drill. Does not interrupt a
  /// rollback.
  ///
  /// @return whether there was anything to close or stop
  boolean cancel() {
    State now = state.get();
    if (now instanceof State.Running running && !running.stopping()) {
      stop();
    }
    dismiss();
    return !(now instanceof State.Choosing);
  }

  /// The text that the user must type: the name of a drill that can lose data, and the amount by
  /// which the disks differ. Empty if neither applies.
  String token() {
    var words = new ArrayList<String>();
    if (chosen.get().endangersData()) {
      words.add(chosen.get().id());
    }
    if (state.get() instanceof State.Confirming(DrillPlan.Ready shown)
        && shown.differences().exist()) {
      words.add(shown.differences().token());
    }
    return String.join(" ", words);
  }

  /// Whether the input confirms the drill.
  boolean isConfirmation(String typed) {
    return token().isEmpty() || AsciiNormalizer.text(typed).equals(token());
  }

  /// Starts the drill if the input confirms it.
  ///
  /// @param typed the confirmation token
  void confirm(String typed) {
    if (state.get() instanceof State.Confirming(DrillPlan.Ready shown)
        && isPossible()
        && isConfirmation(typed)) {
      start(shown, options);
    }
  }

  /// Breaks the stale lock that has blocked the confirmed drill, and starts the drill.
  void breakLock() {
    if (state.get() instanceof State.Locked(_, DrillPlan.Ready confirmed) && isPossible()) {
      start(confirmed, options.breakingLock());
    }
  }

  private void start(DrillPlan.Ready confirmed, DrillOptions how) {
    progress.clear();
    Thread thread =
        Thread.ofPlatform().daemon().name("futago-drill").unstarted(() -> run(confirmed, how));
    worker = Optional.of(thread);
    state.set(new State.Running(confirmed.drill(), false));
    thread.start();
  }

  /// Cancels the running drill, which rolls back its changes.
  public void stop() {
    worker.ifPresent(thread -> {
      state.set(new State.Running(chosen.get(), true));
      thread.interrupt();
    });
  }

  private void run(DrillPlan.Ready confirmed, DrillOptions how) {
    try {
      DrillResult result = runner.run(runner.replan(confirmed), how, progress::onEvent);
      end(new State.Ended(result, history.save(result)));
    } catch (DrillRefusedException e) {
      end(
          e.isStaleLock()
              ? new State.Locked(e.why(), confirmed)
              : new State.Refused(List.of(e.why())));
    } catch (InterruptedException e) {
      end(new State.Choosing());
    } catch (RuntimeException | Error e) {
      end(
          new State.Failed(
              new Finding(DebugLog.internalError(e), Message.of("operation.after-error"))));
    }
  }

  private void end(State last) {
    fxExecutor.execute(() -> {
      worker = Optional.empty();
      if (last instanceof State.Ended ended) {
        history.add(ended.result());
      }
      state.set(last);
      replan();
    });
  }

  /// Loads the results of earlier drills.
  public void load() {
    history.load(this::isBusy);
  }
}
