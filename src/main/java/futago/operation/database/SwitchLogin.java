package futago.operation.database;

import futago.cluster.catalog.ActiveServer;
import futago.cluster.catalog.Login;
import futago.cluster.sql.QueryException;
import futago.cluster.sql.Sql;
import futago.operation.PlanningException;
import futago.operation.Proposal;
import futago.remote.RemoteException;
import futago.text.Message;
import java.util.List;

/// Disables a login and ends its sessions, or enables it again. It keeps its privileges and its
/// password.
public record SwitchLogin(String login, boolean enable) implements DatabaseOperation {
  @Override
  public String name() {
    return enable ? "login enable" : "login disable";
  }

  @Override
  public Proposal propose(RunningServer running)
      throws QueryException, PlanningException, RemoteException, InterruptedException {
    Login found = Names.login(running.catalog(), login);
    if (Login.isReserved(found.name(), running.spec())) {
      return Proposal.refused("databases.login.own", found.name());
    }
    Message done = Message.of(enable ? "databases.enabled" : "databases.disabled", found.name());
    if (enable ? found.isEnabled() : !found.isEnabled() && found.sessions() == 0) {
      return new Proposal.NothingToDo(done);
    }
    return (enable ? enabling(running, found) : disabling(running, found))
        .concluding(() -> List.of(done));
  }

  private static Proposal.Ready enabling(RunningServer running, Login login) {
    List<String> statements = List.of("ALTER ROLE " + Sql.name(login.name()) + " LOGIN");
    return running
        .ready(
            List.of(Message.of("databases.enable", login.name())),
            SqlSteps.step("database.enable")
                .runs(running.steps().each(ActiveServer.MAINTENANCE, statements)))
        .harmless();
  }

  /// It takes no lock, so that an intruder can be shut out while a long operation runs.
  private static Proposal.Ready disabling(RunningServer running, Login login) {
    String sessions = "usename = " + Sql.literal(login.name());
    List<String> statements =
        List.of(
            "ALTER ROLE " + Sql.name(login.name()) + " NOLOGIN",
            "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity WHERE " + sessions);
    SqlSteps steps = running.steps();
    return running
        .ready(
            List.of(Message.of("databases.disable", login.name(), login.sessions())),
            SqlSteps.step("database.disable")
                .runs(
                    steps.each(ActiveServer.MAINTENANCE, statements),
                    steps.untilNoSession(sessions)))
        .withoutLocks();
  }
}
