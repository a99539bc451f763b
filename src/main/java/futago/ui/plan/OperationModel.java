package futago.ui.plan;

import futago.cluster.model.Finding;
import futago.engine.Confirmations;
import futago.engine.Plan;
import futago.engine.StepState;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.OperationResult;
import futago.operation.PlanningException;
import futago.operation.Proposal;
import futago.operation.Recheck;
import futago.operation.TypedConfirmation;
import futago.remote.RemoteException;
import futago.text.Message;
import futago.ui.theme.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyObjectProperty;

/// Takes any operation from its proposal to its result. Use on the JavaFX thread only.
public final class OperationModel {
  private final OperationWorker worker;
  private final Value<Optional<OperationState>> state = new Value<>(Optional.empty());
  private Optional<Selection> selection = Optional.empty();

  /// The conflicts of the selection whose tokens the user has been asked for, as they were shown.
  private final List<StepState.Conflict> overwritten = new ArrayList<>();

  /// The confirmations that are still open. The first one is being shown.
  private final Deque<OperationState.Confirming> questions = new ArrayDeque<>();

  /// An operation that the user has chosen.
  ///
  /// @param proposer obtains its current proposal, and passes it on now or later
  private record Choice(Message title, String name, Consumer<Consumer<Proposal>> proposer) {}

  /// The proposal that is shown, or that ran last.
  private record Selection(Choice choice, Proposal.Ready proposal) {}

  /// Reads something from the cluster.
  @FunctionalInterface
  public interface Inspection<T> {
    T read(ClusterContext cluster) throws PlanningException, RemoteException, InterruptedException;
  }

  public OperationModel(OperationWorker worker) {
    this.worker = worker;
  }

  OperationWorker worker() {
    return worker;
  }

  /// The state of the operation; empty if there is nothing to show.
  public ReadOnlyObjectProperty<Optional<OperationState>> state() {
    return state;
  }

  /// Whether an operation is being prepared or is running.
  public boolean isBusy() {
    return worker.isBusy();
  }

  /// Asks an operation for its proposal, and shows it. Does nothing while busy.
  public void propose(Message title, Operation operation) {
    propose(title, operation, false);
  }

  /// Like [#propose(Message, Operation)].
  ///
  /// @param confirmed whether the user has confirmed it elsewhere, so that it starts immediately
  public void propose(Message title, Operation operation, boolean confirmed) {
    ifIdle(() -> choose(choiceOf(title, operation), confirmed));
  }

  /// Like {@link #propose}, for a proposal that is derived from the polled status without delay.
  ///
  /// @param confirmed whether the user has confirmed it elsewhere, so that it starts immediately
  public void offer(Message title, String name, Supplier<Proposal> current, boolean confirmed) {
    ifIdle(() -> choose(new Choice(title, name, then -> then.accept(current.get())), confirmed));
  }

  /// Runs a read-only check, and shows the state that it returns. Does nothing while busy.
  public void check(Message title, Inspection<OperationState> check) {
    ifIdle(() -> inspect(title, check, this::show));
  }

  /// Answers the confirmation that is shown. The operation starts after the last one.
  public void confirm() {
    if (!(state.get().orElse(null) instanceof OperationState.Confirming)) {
      return;
    }
    questions.removeFirst();
    if (questions.isEmpty()) {
      executeIfUnchanged(false);
    } else {
      show(questions.getFirst());
    }
  }

  /// Overrides the refusal that is shown: breaks the stale lock, or asks to overwrite the
  /// conflicts.
  public void override() {
    if (!(state.get().orElse(null)
        instanceof OperationState.Ended(Message title, OperationResult.Refused refused, _))) {
      return;
    }
    worker.clear();
    if (refused.stale()) {
      executeIfUnchanged(true);
    } else if (!refused.conflicts().isEmpty()) {
      overwritten.addAll(refused.conflicts());
      ask(refused.conflicts().stream().map(conflict -> questionAbout(conflict, title)).toList());
    }
  }

  /// Closes the panel, unless the operation is running.
  public void dismiss() {
    if (!isBusy()) {
      state.set(Optional.empty());
    }
  }

  /// Stops after the running commands. A second call stops immediately.
  public void stop() {
    worker.stop();
  }

  /// Stops immediately, and kills the running commands.
  public void abort() {
    worker.abort();
  }

  private void ifIdle(Runnable start) {
    if (!isBusy()) {
      worker.clear();
      start.run();
    }
  }

  private Choice choiceOf(Message title, Operation operation) {
    return new Choice(title, operation.name(), then -> inspect(title, operation::propose, then));
  }

  private <T> void inspect(Message title, Inspection<T> inspection, Consumer<T> then) {
    worker.start(
        () -> inspection.read(worker.cluster()),
        new OperationWorker.Endings<>(
            then, this::dismiss, why -> show(new OperationState.Impossible(title, why))));
    show(new OperationState.Preparing(title));
  }

  private void choose(Choice choice, boolean confirmed) {
    choice
        .proposer()
        .accept(proposal -> {
          switch (proposal) {
            case Proposal.Refused refused -> impossible(choice.title(), refused.why());
            case Proposal.NothingToDo nothing ->
                show(
                    new OperationState.Informing(
                        choice.title(), List.of(nothing.message()), List.of()));
            case Proposal.Overridable refused -> select(choice, refused.anyway(), false);
            case Proposal.Ready ready -> select(choice, ready, confirmed);
          }
        });
  }

  private void select(Choice choice, Proposal.Ready proposal, boolean confirmed) {
    selection = Optional.of(new Selection(choice, proposal));
    overwritten.clear();
    if (confirmed || !proposal.needsConfirmation()) {
      proposal.warnings().forEach(worker::notice);
      execute(false);
    } else if (proposal.confirmations().isEmpty()) {
      ask(List.of(new OperationState.Confirming(choice.title(), proposal, Optional.empty())));
    } else {
      ask(
          proposal.confirmations().stream()
              .map(typed ->
                  new OperationState.Confirming(choice.title(), proposal, Optional.of(typed)))
              .toList());
    }
  }

  private OperationState.Confirming questionAbout(StepState.Conflict conflict, Message title) {
    String token = conflict.subject();
    var typed =
        new TypedConfirmation(
            TypedConfirmation.Subject.CONFLICT, token, Message.of("operation.type-token", token));
    Plan plan = selection.orElseThrow().proposal().plan();
    return new OperationState.Confirming(
        title, Proposal.ready(plan, List.of(conflict.found())), Optional.of(typed));
  }

  private void ask(List<OperationState.Confirming> all) {
    questions.clear();
    questions.addAll(all);
    show(questions.getFirst());
  }

  /// Proposes the operation again, because the panel might have been open for a long time.
  private void executeIfUnchanged(boolean breakLock) {
    Selection selected = selection.orElseThrow();
    selected
        .choice()
        .proposer()
        .accept(current ->
            Recheck.obstacle(selected.proposal(), current)
                .ifPresentOrElse(
                    why -> impossible(selected.choice().title(), why), () -> execute(breakLock)));
  }

  private Confirmations confirmations(Proposal.Ready proposal, boolean breakLock) {
    Confirmations given =
        Confirmations.ofShown(overwritten).plusAnnounced(proposal.options().erase());
    return breakLock ? given.breakingLocksOf(proposal.plan().nodes()) : given;
  }

  private void execute(boolean breakLock) {
    Choice choice = selection.orElseThrow().choice();
    Proposal.Ready proposal = selection.orElseThrow().proposal();
    Message title = choice.title();
    worker.execute(
        choice.name(),
        proposal.withOptions(proposal.options().confirming(confirmations(proposal, breakLock))),
        new OperationWorker.Endings<>(
            finished ->
                finished
                    .followUp()
                    .ifPresentOrElse(
                        next -> choose(choiceOf(title, next), false),
                        () ->
                            show(
                                new OperationState.Ended(
                                    title, finished.result(), proposal.advice()))),
            () -> show(new OperationState.Stopped(title, proposal.advice())),
            why -> show(new OperationState.Impossible(title, why))));
    show(new OperationState.Running(title, proposal.plan(), worker.cluster().clock().instant()));
  }

  private void impossible(Message title, Finding why) {
    show(new OperationState.Impossible(title, List.of(why.what(), why.remedy())));
  }

  private void show(OperationState next) {
    state.set(Optional.of(next));
  }
}
