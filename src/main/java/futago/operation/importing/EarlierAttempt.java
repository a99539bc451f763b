package futago.operation.importing;

import futago.cluster.model.Finding;
import futago.operation.Proposal;
import futago.operation.importing.ImportRequest.Mode;
import futago.operation.importing.ImportState.Move;
import futago.operation.importing.ImportState.Progress;
import futago.remote.RemoteException;
import futago.text.Message;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Resumes or undoes what an earlier import has left on the nodes.
///
/// @param id identifies the request on the nodes
record EarlierAttempt(
    ImportRequest request, String id, Destination destination, SourceLink source) {

  /// Returns how to continue with what an earlier run of the same request has left; empty if the
  /// import can start.
  Optional<Proposal> continuation() throws RemoteException, InterruptedException {
    ImportState state = destination.state();
    Optional<Move> move =
        state.moves().stream()
            .filter(each -> each.id().equals(id))
            .filter(each -> state.running().isPresent() || each.progress() != Progress.UNFINISHED)
            .findFirst();
    if (move.isPresent() && move.get().progress() == Progress.FINISHED) {
      String databases = String.join(", ", move.get().databases());
      return Optional.of(
          source.isReopened(move.get(), destination)
              ? Proposal.refused("import.reopened", databases, move.get().source())
              : new Proposal.NothingToDo(
                  Message.of("import.already", databases, move.get().source())));
    }
    if (!destination.hasBothNodes()) {
      return Optional.of(
          new Proposal.Refused(
              Finding.of("import.no-standby", destination.standby().name()), true));
    }
    return resumption(move);
  }

  /// Returns what is left of a job or a move of the same request, if there is one.
  private Optional<Proposal> resumption(Optional<Move> move) throws InterruptedException {
    ImportState state = destination.state();
    boolean isRunning = state.running().equals(Optional.of(id));
    if (move.isPresent()) {
      Optional<SourceAccess> access =
          isRunning && request.stopsWriters()
              ? source.accessIfReachable(destination)
              : Optional.empty();
      return Optional.of(
          proposals()
              .resume(
                  move.get().databases(),
                  !isRunning,
                  access,
                  source.fromStandby(access, destination)));
    }
    if (request.mode() == Mode.REHEARSE
        && (isRunning || state.succeeded().equals(Optional.of(id)))) {
      return Optional.of(proposals().resume(List.of(), false, Optional.empty(), Optional.empty()));
    }
    // The job has no record during its first moments, and while it undoes a failure.
    return Optional.<Proposal>of(
            new Proposal.Refused(Finding.of("import.busy", destination.active().name()), true))
        .filter(_ -> isRunning);
  }

  /// A job that is running reopens its source itself.
  Proposal undo(UnaryOperator<Proposal.Ready> refinement)
      throws SourceConnector.UnreachableException, InterruptedException {
    ImportState state = destination.state();
    Optional<Move> stopped =
        state.interrupted().filter(move -> move.progress() == Progress.SOURCE_STOPPED);
    if (stopped.isPresent()
        && request.mode() == Mode.CANCEL
        && request.has(ImportRequest.Choice.WRITERS_STOPPED)) {
      return refinement.apply(proposals().abandon(stopped.get().source()));
    }
    boolean isSameSource =
        !request.isFile()
            && stopped.filter(move -> move.source().equals(request.source().label())).isPresent();
    if (stopped.isPresent() && !isSameSource) {
      return Proposal.refused("import.interrupted", stopped.get().source());
    }
    Optional<SourceAccess> access =
        isSameSource && state.running().isEmpty()
            ? Optional.of(source.accessToReopen(destination))
            : Optional.empty();
    Proposal.Ready ready = refinement.apply(proposals().undo(access));
    return state
        .failure()
        .map(why -> ready.warning(Message.of("import.warning.last-attempt", why.what())))
        .orElse(ready);
  }

  private ImportProposals proposals() {
    return new ImportProposals(request, id, destination);
  }
}
