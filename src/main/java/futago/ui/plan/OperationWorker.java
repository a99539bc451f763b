package futago.ui.plan;

import futago.engine.RunEvent;
import futago.engine.RunOutcome;
import futago.engine.StepId;
import futago.log.DebugLog;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.OperationResult;
import futago.operation.OperationRun;
import futago.operation.PlanningException;
import futago.operation.Proposal;
import futago.remote.RemoteException;
import futago.text.Message;
import futago.ui.theme.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;

/// Runs one operation at a time on its own thread, and publishes the progress. Use on the JavaFX
/// thread only.
public final class OperationWorker {
  private static final int KEPT_LINES = 200;

  private final ClusterContext cluster;
  private final Optional<Path> state;
  private final Executor fxExecutor;
  private final Value<List<String>> output = new Value<>(List.of());
  private final Value<List<Message>> notices = new Value<>(List.of());
  private final Value<Optional<CurrentStep>> current = new Value<>(Optional.empty());
  private final Value<Boolean> stopping = new Value<>(false);
  private Optional<Thread> thread = Optional.empty();
  private Optional<OperationRun> run = Optional.empty();

  /// The step in progress.
  ///
  /// @param fraction its progress from 0 to 1; negative if unknown
  /// @param delay what it is waiting for, if it has said so
  public record CurrentStep(StepId step, double fraction, Optional<Message> delay) {}

  /// Work that blocks.
  @FunctionalInterface
  interface Task<T> {
    T call() throws PlanningException, RemoteException, InterruptedException;
  }

  /// Receives the end of a task on the JavaFX thread. Exactly one callback runs.
  ///
  /// @param stopped runs if the user stopped the task
  /// @param broken receives the problems if the task could not be done
  record Endings<T>(Consumer<T> returned, Runnable stopped, Consumer<List<Message>> broken) {}

  /// How a run ended, and the operation that continues it, if any.
  record Finished(OperationResult result, Optional<Operation> followUp) {}

  /// @param state the state directory for the journals; empty writes none
  /// @param fxExecutor schedules a task on the JavaFX thread
  public OperationWorker(ClusterContext cluster, Optional<Path> state, Executor fxExecutor) {
    this.cluster = cluster;
    this.state = state;
    this.fxExecutor = fxExecutor;
  }

  public ClusterContext cluster() {
    return cluster;
  }

  /// The last lines that the commands printed.
  ReadOnlyObjectProperty<List<String>> output() {
    return output;
  }

  /// The notices of the run, in order.
  public ReadOnlyObjectProperty<List<Message>> notices() {
    return notices;
  }

  ReadOnlyObjectProperty<Optional<CurrentStep>> current() {
    return current;
  }

  /// Whether the run will stop after its running commands.
  ReadOnlyObjectProperty<Boolean> stopping() {
    return stopping;
  }

  boolean isBusy() {
    return thread.isPresent();
  }

  /// Forgets the progress of the last run.
  void clear() {
    output.set(List.of());
    notices.set(List.of());

    current.set(Optional.empty());
    stopping.set(false);
  }

  /// Starts to execute a proposal that the user has confirmed.
  ///
  /// @param name see {@link Operation#name}
  void execute(String name, Proposal.Ready proposal, Endings<Finished> endings) {
    stopping.set(false);
    var started = new OperationRun(cluster, name, state);
    run = Optional.of(started);
    start(
        () -> {
          RunOutcome outcome =
              started.execute(proposal, event -> fxExecutor.execute(() -> onEvent(event)));
          started.journalProblem().ifPresent(problem -> fxExecutor.execute(() -> notice(problem)));
          return new Finished(
              OperationResult.of(outcome, proposal, cluster), started.followUp(proposal, outcome));
        },
        endings);
  }

  /// Starts a task. The worker is idle again when the task ends, however it ends.
  <T> void start(Task<T> task, Endings<T> endings) {
    Thread started =
        Thread.ofPlatform()
            .daemon()
            .name("futago-operation")
            .unstarted(() -> {
              Runnable ending = endingOf(task, endings);
              fxExecutor.execute(() -> {
                thread = Optional.empty();
                run = Optional.empty();
                current.set(Optional.empty());
                ending.run();
              });
            });
    thread = Optional.of(started);
    started.start();
  }

  private static <T> Runnable endingOf(Task<T> task, Endings<T> endings) {
    try {
      T value = task.call();
      return () -> endings.returned().accept(value);
    } catch (InterruptedException e) {
      return endings.stopped();
    } catch (RemoteException e) {
      return () -> endings.broken().accept(List.of(e.userMessage(), e.remedy()));
    } catch (PlanningException e) {
      return () -> endings.broken().accept(e.problems());
    } catch (RuntimeException | Error e) {
      List<Message> why = List.of(DebugLog.internalError(e), Message.of("operation.after-error"));
      return () -> endings.broken().accept(why);
    }
  }

  /// Stops a run after its running commands. A second call, or a call outside a run, stops
  /// immediately.
  void stop() {
    if (run.isPresent() && !stopping.get()) {
      stopping.set(true);
      run.get().cancel();
    } else {
      abort();
    }
  }

  /// Stops immediately, and kills the running commands.
  void abort() {
    thread.ifPresent(Thread::interrupt);
  }

  private void onEvent(RunEvent event) {
    switch (event) {
      case RunEvent.Started started -> show(started.step(), -1, Optional.empty());
      case RunEvent.ActionStarted started -> show(started.step(), -1, Optional.empty());
      case RunEvent.Progressed progressed ->
          show(progressed.step(), progressed.percent() / 100, Optional.empty());
      case RunEvent.Delayed delayed -> show(delayed.step(), -1, Optional.of(delayed.why()));
      case RunEvent.Noticed noticed -> notice(noticed.what());
      case RunEvent.OutputLine printed -> print(printed.line());
      default -> {}
    }
  }

  private void show(StepId step, double fraction, Optional<Message> delay) {
    current.set(Optional.of(new CurrentStep(step, fraction, delay)));
  }

  /// Adds a notice to those of the run.
  void notice(Message what) {
    notices.set(Stream.concat(notices.get().stream(), Stream.of(what)).toList());
  }

  private void print(String line) {
    var lines = new ArrayList<>(output.get());
    lines.add(line);
    output.set(List.copyOf(lines.subList(Math.max(0, lines.size() - KEPT_LINES), lines.size())));
  }
}
