package futago.operation.database;

import futago.cluster.catalog.ActiveServer;
import futago.cluster.catalog.Activity;
import futago.cluster.catalog.Session;
import futago.cluster.sql.QueryException;
import futago.cluster.sql.Sql;
import futago.operation.Proposal;
import futago.remote.RemoteException;
import futago.text.Message;
import java.util.List;
import java.util.Optional;

/// Cancels the statement of a session, or ends the session. It takes no lock, because the session
/// might be holding up another operation.
///
/// @param seen the session as the user has seen it, if it was not just read
public record StopSession(int pid, boolean terminate, Optional<Session> seen)
    implements DatabaseOperation {
  @Override
  public String name() {
    return terminate ? "activity --terminate" : "activity --cancel";
  }

  @Override
  public Proposal propose(RunningServer running)
      throws QueryException, RemoteException, InterruptedException {
    Optional<Session> found =
        Activity.session(running.server(), pid)
            .filter(now -> seen.stream().allMatch(then -> identity(then).equals(identity(now))));
    if (found.isEmpty()) {
      return new Proposal.NothingToDo(Message.of("activity.gone", pid));
    }
    Session session = found.get();
    if (!session.isClient() || session.login().startsWith("futago_")) {
      return Proposal.refused("activity.own", pid, session.login());
    }
    if (!terminate && !session.runsStatement()) {
      return Proposal.refused("activity.no-statement", pid);
    }
    String signal = terminate ? "pg_terminate_backend" : "pg_cancel_backend";
    String statement =
        "SELECT count(%s(pid)) FROM pg_stat_activity WHERE %s".formatted(signal, identity(session));
    SqlSteps steps = running.steps();
    return running
        .ready(
            List.of(
                Message.of(
                    terminate ? "activity.terminate" : "activity.cancel",
                    pid,
                    session.who(),
                    session.statement())),
            SqlSteps.step(terminate ? "database.terminate" : "database.cancel")
                .runs(
                    steps.each(ActiveServer.MAINTENANCE, List.of(statement)),
                    steps.untilNoSession(identity(session))))
        .withoutLocks()
        .concluding(() ->
            List.of(Message.of(terminate ? "activity.terminated" : "activity.canceled", pid)));
  }

  /// Process IDs are reused, and a session might have gone on to another statement.
  private String identity(Session session) {
    return terminate
        ? "pid = %d AND backend_start = %s".formatted(pid, Sql.literal(session.started()))
        : "pid = %d AND state = 'active' AND query_start = %s"
            .formatted(pid, Sql.literal(session.statementStarted()));
  }
}
