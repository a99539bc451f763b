package futago.operation.database;

import futago.cluster.catalog.Login;
import futago.cluster.sql.QueryException;
import futago.cluster.sql.Sql;
import futago.operation.PlanningException;
import futago.operation.Proposal;
import futago.remote.RemoteException;
import futago.text.Message;
import java.util.List;

/// Gives a login a new password. Its open sessions continue.
public record ChangePassword(String login, NewPassword password) implements DatabaseOperation {
  @Override
  public String name() {
    return "login password";
  }

  @Override
  public Proposal propose(RunningServer running)
      throws QueryException, PlanningException, RemoteException, InterruptedException {
    Login found = Names.login(running.catalog(), login);
    String name = found.name();
    // In a cluster without an application role, applications log in as postgres.
    boolean isInUse = name.equals("postgres") && found.hasPassword();
    if (Login.isReserved(name, running.spec()) && !isInUse) {
      return Proposal.refused("databases.login.own", name);
    }
    List<String> renewal =
        found.isExpired()
            ? List.of("ALTER ROLE %s VALID UNTIL 'infinity'".formatted(Sql.name(name)))
            : List.of();
    Proposal.Ready ready =
        running
            .ready(
                List.of(Message.of("databases.password", name)),
                SqlSteps.step("database.password")
                    .runs(running.steps().password(name, password.require(name), renewal)))
            .concluding(() -> List.of(Message.of("databases.password.changed", name)));
    return found.hasMd5Password()
        ? ready.warning(Message.of("databases.password.md5", name))
        : ready;
  }
}
