package futago.operation.importing;

import futago.cluster.sql.QueryException;
import futago.remote.RemoteException;
import futago.text.Message;
import java.util.List;
import java.util.Optional;

/// How the nodes reach the source of a request.
///
/// @param connector empty for a dump file
record SourceLink(ImportRequest request, Optional<SourceConnector> connector) {

  SourceConnector.Connection connect(Destination destination)
      throws SourceConnector.UnreachableException, InterruptedException {
    return connector
        .orElseThrow()
        .connectFrom(destination.active(), destination.cluster(), destination.program());
  }

  SourceAccess accessToReopen(Destination destination)
      throws SourceConnector.UnreachableException, InterruptedException {
    try {
      return connect(destination).access().orElseThrow();
    } catch (SourceConnector.UnreachableException e) {
      throw new SourceConnector.UnreachableException(
          Message.of("import.obstacle.cannot-reopen", e.problem));
    }
  }

  Optional<SourceAccess> accessIfReachable(Destination destination) throws InterruptedException {
    try {
      return connect(destination).access();
    } catch (SourceConnector.UnreachableException _) {
      return Optional.empty();
    }
  }

  Optional<SourceAccess> fromStandby(Optional<SourceAccess> access, Destination destination)
      throws InterruptedException {
    return access.isEmpty()
        ? access
        : Optional.of(
            connector
                .orElseThrow()
                .accessAfterFailover(
                    access.get(),
                    destination.standby(),
                    destination.cluster(),
                    destination.program()));
  }

  /// Whether the user has taken the way back, so that the source can have newer rows than its copy.
  boolean isReopened(ImportState.Move move, Destination destination)
      throws RemoteException, InterruptedException {
    if (!request.stopsWriters()) {
      return false;
    }
    List<String> names =
        request.newName().isPresent() ? request.namedDatabases() : move.databases();
    try {
      return connect(destination).reader().server().databases().stream()
          .anyMatch(database -> names.contains(database.name()) && database.allowsConnections());
    } catch (SourceConnector.UnreachableException | QueryException _) {
      // The old server can be switched off by now. The message says that later writes are missing.
      return false;
    }
  }
}
