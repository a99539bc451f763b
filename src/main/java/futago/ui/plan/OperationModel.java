package futago.ui.plan;

import futago.cluster.model.Finding;
import futago.engine.Confirmations;
import futago.engine.StepState;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.OperationResult;
import futago.operation.Proposal;
import futago.operation.Recheck;
import futago.remote.RemoteException;
import futago.text.Message;
import futago.ui.theme.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;

/// Takes any operation from its proposal to its result. Use on the JavaFX thread only.
public final class OperationModel implements OperationControls {
  private final OperationWorker worker;
  private final Value<Optional<OperationState>> state = new Value<>(Optional.empty());
  private Optional<Selection> selection = Optional.empty();

  /// The conflicts of the selection whose tokens the user has typed, as they were shown.
  private final List<StepState.Conflict> confirmed = new ArrayList<>();

  /// The conflicts whose tokens are still to be typed. The first one is being shown.
  private final Deque<StepState.Conflict> unconfirmed = new ArrayDeque<>();

  /// The proposal that is shown, or that ran last.
  ///
  /// @param operation what made the proposal; empty if the user confirmed it elsewhere
  private record Selection(
      Message title, String name, Proposal.Ready proposal, Optional<Operation> operation) {}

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
    inspect(
        title,
        operation::propose,
        proposal -> {
          switch (proposal) {
            case Proposal.Refused refused -> impossible(title, refused.why());
            case Proposal.NothingToDo nothing ->
                show(new OperationState.Informing(title, List.of(nothing.message()), List.of()));
            case Proposal.Overridable refused -> selectAndAsk(title, operation, refused.anyway());
            case Proposal.Ready ready -> selectAndAsk(title, operation, ready);
          }
        });
  }

  /// Reads something from the cluster.
  @FunctionalInterface
  public interface Inspection<T> {
    T read(ClusterContext cluster) throws RemoteException, InterruptedException;
  }

  /// Runs a read-only check, and shows the state that it returns. Does nothing while busy.
  public void check(Message title, Inspection<OperationState> check) {
    inspect(title, check, this::show);
  }

  private <T> void inspect(Message title, Inspection<T> inspection, Consumer<T> then) {
    if (isBusy()) {
      return;
    }
    worker.clear();
    worker.start(
        () -> inspection.read(worker.cluster()),
        new OperationWorker.Endings<>(then, this::dismiss, why -> impossible(title, why)));
    show(new OperationState.Preparing(title));
  }

  /// Starts a proposal that the user has confirmed already. Does nothing while busy.
  public void start(Message title, String name, Proposal.Ready proposal) {
    if (!isBusy()) {
      select(new Selection(title, name, proposal, Optional.empty()));
      execute(false);
    }
  }

  @Override
  public void confirm() {
    if (!(state.get().orElse(null) instanceof OperationState.Confirming)) {
      return;
    }
    if (!unconfirmed.isEmpty()) {
      confirmed.add(unconfirmed.removeFirst());
    }
    if (unconfirmed.isEmpty()) {
      executeIfUnchanged(false);
    } else {
      askToOverwrite(unconfirmed.getFirst());
    }
  }

  @Override
  public void override() {
    if (!(state.get().orElse(null)
        instanceof OperationState.Ended(_, OperationResult.Refused refused, _))) {
      return;
    }
    if (refused.stale()) {
      executeIfUnchanged(true);
    } else if (!refused.conflicts().isEmpty()) {
      unconfirmed.addAll(refused.conflicts());
      askToOverwrite(unconfirmed.getFirst());
    }
  }

  private void askToOverwrite(StepState.Conflict conflict) {
    String token = conflict.subject();
    ask(
        Proposal.ready(selection.orElseThrow().proposal().plan(), List.of(conflict.found()))
            .confirmedByTyping(token, Message.of("operation.type-token", token)));
  }

  @Override
  public void dismiss() {
    if (!isBusy()) {
      state.set(Optional.empty());
    }
  }

  @Override
  public void stop() {
    worker.stop();
  }

  /// Stops immediately, for example because the window is closing.
  public void abort() {
    worker.abort();
  }

  private void selectAndAsk(Message title, Operation operation, Proposal.Ready proposal) {
    select(new Selection(title, operation.name(), proposal, Optional.of(operation)));
    ask(proposal);
  }

  private void select(Selection selected) {
    selection = Optional.of(selected);
    confirmed.clear();
    unconfirmed.clear();
  }

  private void ask(Proposal.Ready question) {
    worker.clear();
    show(new OperationState.Confirming(selection.orElseThrow().title(), question));
  }

  /// Proposes the operation again, because the panel might have been open for a long time.
  private void executeIfUnchanged(boolean breakLock) {
    Selection selected = selection.orElseThrow();
    if (selected.operation().isEmpty()) {
      execute(breakLock);
      return;
    }
    inspect(
        selected.title(),
        selected.operation().get()::propose,
        current ->
            Recheck.obstacle(selected.proposal(), current)
                .ifPresentOrElse(
                    why -> impossible(selected.title(), why), () -> execute(breakLock)));
  }

  private Confirmations confirmations(Proposal.Ready proposal) {
    var tokens = new HashSet<>(proposal.tokens());
    confirmed.forEach(conflict -> tokens.add(conflict.subject()));
    // The proposal's own tokens were confirmed with its announcement, not with a conflict.
    return proposal.tokens().isEmpty()
        ? Confirmations.ofShown(confirmed)
        : Confirmations.of(tokens);
  }

  private void execute(boolean breakLock) {
    Selection selected = selection.orElseThrow();
    Message title = selected.title();
    List<Message> advice = selected.proposal().advice();
    List<Message> stopped =
        Stream.concat(Stream.of(Message.of("operation.stopped")), advice.stream()).toList();
    worker.execute(
        selected.name(),
        selected.proposal(),
        confirmations(selected.proposal()),
        breakLock,
        new OperationWorker.Endings<>(
            result -> show(new OperationState.Ended(title, result, advice)),
            () -> show(new OperationState.Impossible(title, stopped)),
            why -> impossible(title, why)));
    show(
        new OperationState.Running(
            title, selected.proposal().plan(), worker.cluster().clock().instant()));
  }

  private void impossible(Message title, Finding why) {
    show(new OperationState.Impossible(title, List.of(why.what(), why.remedy())));
  }

  private void show(OperationState next) {
    state.set(Optional.of(next));
  }
}
