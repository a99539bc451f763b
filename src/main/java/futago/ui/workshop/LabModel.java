package futago.ui.workshop;

import futago.log.DebugLog;
import futago.practice.workshop.LabHosts;
import futago.practice.workshop.LabLifecycle;
import futago.practice.workshop.PracticeException;
import futago.text.Message;
import futago.ui.theme.Value;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;

/// Starts or deletes the practice lab in the background. Use on the JavaFX thread only.
public final class LabModel {
  /// The number of progress messages of a first start. A later start has a few less.
  private static final double EXPECTED_MESSAGES = 14;

  private static final double NEARLY_DONE = 0.95;

  private final LabLifecycle lab;
  private final Executor fxExecutor;
  private final Value<State> state = new Value<>(new State.Off());
  private boolean canceled;

  /// The state of the lab.
  public sealed interface State {
    /// The lab is not running, or it is the open cluster.
    record Off() implements State {}

    record Blocked(LabLifecycle.Obstacle obstacle) implements State {}

    /// The lab is starting, and has printed these progress messages.
    record Starting(List<String> messages) implements State {
      double progress() {
        return Math.min(NEARLY_DONE, (messages.size() + 1) / EXPECTED_MESSAGES);
      }
    }

    record Deleting() implements State {}

    /// The machines are running and have not been handed over yet.
    record Running(LabHosts hosts) implements State {}

    record Failed(Message why) implements State {}
  }

  private interface Task {
    State run() throws PracticeException, InterruptedException;
  }

  /// @param fxExecutor schedules a task on the JavaFX thread
  public LabModel(LabLifecycle lab, Executor fxExecutor) {
    this.lab = lab;
    this.fxExecutor = fxExecutor;
  }

  public ReadOnlyObjectProperty<State> state() {
    return state;
  }

  /// Whether the lab has disks and is not being started or deleted.
  public boolean canDelete() {
    return lab.exists() && !isWorking();
  }

  private boolean isWorking() {
    return state.get() instanceof State.Starting || state.get() instanceof State.Deleting;
  }

  /// Checks the prerequisites and starts the lab, unless that is under way or done.
  public void start(Locale language) {
    if (isWorking() || state.get() instanceof State.Running) {
      return;
    }
    Optional<LabLifecycle.Obstacle> obstacle = lab.obstacle();
    state.set(
        obstacle.<State>map(State.Blocked::new).orElseGet(() -> new State.Starting(List.of())));
    if (obstacle.isEmpty()) {
      inBackground(() ->
          new State.Running(
              lab.start(language, line -> fxExecutor.execute(() -> progressed(line)))));
    }
  }

  private void progressed(String line) {
    // The indented lines of the CLI's summary suggest commands to type.
    if (state.get() instanceof State.Starting(List<String> messages) && line.matches("\\S.*")) {
      state.set(new State.Starting(Stream.concat(messages.stream(), Stream.of(line)).toList()));
    }
  }

  /// Stops the lab and deletes its disks.
  public void delete(Locale language) {
    state.set(new State.Deleting());
    inBackground(() -> {
      lab.delete(language);
      return new State.Off();
    });
  }

  /// Cancels the start, or shuts down machines that were never handed over.
  public void shutDown() {
    take().ifPresent(LabHosts::close);
    if (state.get() instanceof State.Starting && !canceled) {
      canceled = true;
      lab.shutDown();
    }
  }

  /// Hands the running machines over to the caller, who must close them.
  public Optional<LabHosts> take() {
    if (state.get() instanceof State.Running(LabHosts hosts)) {
      state.set(new State.Off());
      return Optional.of(hosts);
    }
    return Optional.empty();
  }

  private void inBackground(Task task) {
    Thread.ofPlatform()
        .daemon()
        .name("futago-lab")
        .start(() -> {
          State result = resultOf(task);
          fxExecutor.execute(() -> finish(result));
        });
  }

  private void finish(State result) {
    // A start that failed might have booted some of the machines.
    if (state.get() instanceof State.Starting && result instanceof State.Failed && !canceled) {
      lab.shutDown();
    }
    state.set(canceled ? new State.Off() : result);
    canceled = false;
  }

  private static State resultOf(Task task) {
    try {
      return task.run();
    } catch (PracticeException e) {
      return new State.Failed(e.userMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new State.Off();
    } catch (RuntimeException e) {
      return new State.Failed(DebugLog.internalError(e));
    }
  }
}
