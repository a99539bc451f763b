package futago.ui.build;

import futago.command.Secret;
import futago.engine.Confirmations;
import futago.engine.Refusal;
import futago.engine.RunOptions;
import futago.engine.RunOutcome;
import futago.engine.StepId;
import futago.text.Message;
import futago.ui.theme.Value;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import javafx.beans.property.ReadOnlyObjectProperty;

/// Starts, stops and retries runs of one plan, one at a time. Use on the JavaFX thread only.
public final class RunControl {
  private final RunModel model;
  private final Runs runs;
  private final EventBridge bridge;
  private final Executor fxExecutor;
  private final RunOptions defaults;
  private final Value<Optional<Message>> error = new Value<>(Optional.empty());

  /// The conflicts whose tokens the user has typed, as they were shown. Each confirmation lasts
  /// until its step is done.
  private final Set<Refusal> confirmed = new HashSet<>();

  private Optional<StepId> until = Optional.empty();
  private Optional<Runs.Run> current = Optional.empty();

  /// A retry requested while the previous run was still finishing, with its outcome already
  /// displayed.
  private Optional<Runnable> next = Optional.empty();

  /// @param model tracks the runs
  /// @param runs starts the runs
  /// @param fxExecutor schedules a task on the JavaFX thread
  /// @param hasText whether a message key exists, for steps that have their own remedy
  /// @param secrets passwords to mask in output
  public RunControl(
      RunModel model,
      Runs runs,
      Executor fxExecutor,
      Predicate<String> hasText,
      Set<Secret> secrets) {
    this.model = model;
    this.runs = runs;
    this.fxExecutor = fxExecutor;
    this.bridge = new EventBridge(model, fxExecutor);
    this.defaults = RunOptions.defaults().withTexts(hasText).masking(secrets);
  }

  /// An error in Futago itself, such as a journal that cannot be written.
  public ReadOnlyObjectProperty<Optional<Message>> error() {
    return error;
  }

  /// Whether a run or dry run is in progress.
  public boolean isBusy() {
    return model.phase().get() != RunModel.Phase.IDLE;
  }

  /// Starts a dry run, which checks each step and changes nothing.
  public void dryRun() {
    begin(defaults, true);
  }

  /// Runs a range of steps, both ends inclusive.
  ///
  /// @param last empty for the end of the plan
  public void run(StepId first, Optional<StepId> last) {
    until = last;
    RunOptions part =
        defaults.from(first.value()).skipping(model.skipped()).confirming(confirmations());
    begin(last.map(step -> part.until(step.value())).orElse(part), false);
  }

  /// Resumes at the step where the last run stopped, up to the same last step.
  public void retry() {
    if (isBusy()) {
      next = Optional.of(this::retry);
      return;
    }
    List<StepId> steps = model.steps();
    model
        .next()
        .ifPresent(next -> run(next, until.filter(it -> steps.indexOf(it) >= steps.indexOf(next))));
  }

  /// Resumes with permission to overwrite the given subjects, in the state that the last run
  /// reported.
  ///
  /// @param subjects the confirmation tokens that the user typed
  public void retryErasing(Set<String> subjects) {
    if (model.outcome().get().orElse(null) instanceof RunOutcome.Refused refused) {
      // The user has seen both sides of a split brain, and chooses anew.
      if (refused.refusals().stream().anyMatch(each -> each.conflict().isSide())) {
        confirmed.removeIf(each -> each.conflict().isSide());
      }
      refused.refusals().stream()
          .filter(each -> subjects.contains(each.conflict().subject()))
          .forEach(confirmed::add);
    }
    retry();
  }

  private Confirmations confirmations() {
    return Confirmations.ofShown(confirmed.stream().map(Refusal::conflict).toList());
  }

  private boolean isDone(Refusal refusal) {
    return model.status(refusal.step()).get() == StepStatus.DONE;
  }

  /// Requests a stop. The first call lets running commands finish; the second stops immediately.
  public void stop() {
    current.ifPresent(run -> {
      model.stopping();
      run.stop();
    });
  }

  /// Stops the run before its next step, and stops delivering events.
  public void close() {
    current.ifPresent(Runs.Run::stop);
    bridge.close();
  }

  private void begin(RunOptions options, boolean isDryRun) {
    if (isBusy()) {
      return;
    }
    error.set(Optional.empty());
    model.begin(isDryRun);
    Runs.Run run =
        runs.begin(options, isDryRun, bridge, failure -> fxExecutor.execute(() -> ended(failure)));
    // With a synchronous executor, the run has already ended here.
    current = isBusy() ? Optional.of(run) : Optional.empty();
  }

  private void ended(Optional<Message> failure) {
    bridge.finish(() -> {
      current = Optional.empty();
      error.set(failure);
      model.ended();
      confirmed.removeIf(this::isDone);
      Optional<Runnable> asked = next;
      next = Optional.empty();
      asked.ifPresent(Runnable::run);
    });
  }
}
