package futago.ui.operations;

import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.OperationResult;
import futago.operation.PlanningException;
import futago.operation.Proposal;
import futago.operation.importing.Import;
import futago.operation.importing.ImportRequest;
import futago.operation.importing.ImportRequest.Mode;
import futago.practice.workshop.OldServer;
import futago.practice.workshop.PracticeException;
import futago.remote.RemoteException;
import futago.text.Message;
import futago.ui.plan.OperationModel;
import futago.ui.plan.OperationState;
import futago.ui.plan.OperationWorker;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// Imports databases into the open cluster. Use on the JavaFX thread only.
public final class ImportModel {
  private final OperationModel operation;
  private final Path home;
  private final Optional<OldServer> oldServer;
  private final Executor fxExecutor;
  private Optional<Import> current = Optional.empty();

  /// The end of the last import's cleanup, which the next one must not overtake.
  private CompletableFuture<Void> closing = CompletableFuture.completedFuture(null);

  /// @param home the directory that `~` expands to
  /// @param oldServer the server to practice on, if the cluster is in the lab
  /// @param fxExecutor schedules a task on the JavaFX thread
  public ImportModel(
      OperationWorker worker, Path home, Optional<OldServer> oldServer, Executor fxExecutor) {
    this.operation = new OperationModel(worker);
    this.home = home;
    this.oldServer = oldServer;
    this.fxExecutor = fxExecutor;
    operation
        .state()
        .addListener((_, _, state) -> {
          if (state.filter(ImportModel::isInProgress).isEmpty()) {
            release();
          }
        });
  }

  /// A refusal can still be overridden.
  private static boolean isInProgress(OperationState state) {
    return state instanceof OperationState.Preparing
        || state instanceof OperationState.Confirming
        || state instanceof OperationState.Running
        || state instanceof OperationState.Ended(_, OperationResult.Refused _, _);
  }

  public OperationModel operation() {
    return operation;
  }

  /// Starts a part of the import, or shows what is wrong with the input. Does nothing while busy.
  void start(Mode mode, ImportRequest.Typed input) {
    if (operation.isBusy()) {
      return;
    }
    release();
    Message title = title(mode);
    try {
      var started = new Import(input.validate(mode, home));
      operation.propose(title, new AfterCleanup(closing, started));
      current = Optional.of(started);
    } catch (PlanningException e) {
      operation.check(title, _ -> new OperationState.Impossible(title, e.problems()));
    }
  }

  private record AfterCleanup(CompletableFuture<Void> cleanup, Import next) implements Operation {
    @Override
    public String name() {
      return next.name();
    }

    @Override
    public Proposal propose(ClusterContext cluster) throws RemoteException, InterruptedException {
      cleanup.join();
      return next.propose(cluster);
    }
  }

  private static Message title(Mode mode) {
    return switch (mode) {
      case CHECK -> Message.of("import.title.check");
      case REHEARSE -> Message.of("import.title.rehearse");
      case MOVE -> Message.of("import.title.move");
      case CANCEL -> Message.of("import.form.cancel");
    };
  }

  /// Closing contacts the nodes, so it runs on another thread.
  private void release() {
    current.ifPresent(
        ended -> closing = closing.thenRunAsync(ended::close, Thread::startVirtualThread));
    current = Optional.empty();
  }

  boolean hasOldServer() {
    return oldServer.isPresent();
  }

  /// Starts the lab's old server, and passes its login on.
  void startOldServer(Consumer<OldServer.Login> then) {
    Message title = Message.of("import.title.practice");
    operation.check(
        title,
        _ -> {
          try {
            OldServer.Login login = oldServer.orElseThrow().start();
            fxExecutor.execute(() -> then.accept(login));
            return new OperationState.Informing(
                title, List.of(Message.of("import.practice.ready")), List.of());
          } catch (PracticeException e) {
            return new OperationState.Impossible(title, List.of(e.userMessage()));
          }
        });
  }
}
