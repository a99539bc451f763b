package futago.ui.execution;

import futago.cluster.model.Finding;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.OperationResult;
import futago.operation.Proposal;
import futago.remote.RemoteException;
import futago.text.Message;
import futago.ui.theme.Value;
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

  /// The proposal that is shown, or that ran last.
  private record Selection(Message title, String name, Proposal.Ready proposal) {}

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
            case Proposal.Overridable refused ->
                ask(new Selection(title, operation.name(), refused.anyway()));
            case Proposal.Ready ready -> ask(new Selection(title, operation.name(), ready));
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
      execute(new Selection(title, name, proposal), false);
    }
  }

  @Override
  public void confirm() {
    if (state.get().orElse(null) instanceof OperationState.Confirming) {
      execute(selection.orElseThrow(), false);
    }
  }

  @Override
  public void override() {
    if (!(state.get().orElse(null)
        instanceof OperationState.Ended(_, OperationResult.Refused refused, _))) {
      return;
    }
    Selection last = selection.orElseThrow();
    if (refused.stale()) {
      execute(last, true);
    } else {
      refused.token().ifPresent(token -> askToOverwrite(last, refused.why(), token));
    }
  }

  private void askToOverwrite(Selection last, Finding conflict, String token) {
    Proposal.Ready before = last.proposal();
    var tokens = new HashSet<>(before.tokens());
    tokens.add(token);
    Proposal.Ready again =
        Proposal.ready(before.plan(), List.of(conflict.what()))
            .overwriting(tokens)
            .concluding(before.conclusion())
            .advising(before.advice())
            .confirmedByTyping(token, Message.of("operation.type-token", token));
    ask(new Selection(last.title(), last.name(), again));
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

  private void ask(Selection selected) {
    selection = Optional.of(selected);
    worker.clear();
    show(new OperationState.Confirming(selected.title(), selected.proposal()));
  }

  private void execute(Selection selected, boolean breakLock) {
    selection = Optional.of(selected);
    Message title = selected.title();
    List<Message> advice = selected.proposal().advice();
    List<Message> stopped =
        Stream.concat(Stream.of(Message.of("operation.stopped")), advice.stream()).toList();
    worker.execute(
        selected.name(),
        selected.proposal(),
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
    show(new OperationState.Impossible(title, List.of(why.what(), why.cure())));
  }

  private void show(OperationState next) {
    state.set(Optional.of(next));
  }
}
