package futago.operation.database;

import futago.cluster.catalog.ActiveServer;
import futago.cluster.catalog.Login;
import futago.cluster.sql.QueryException;
import futago.cluster.sql.Rows;
import futago.cluster.sql.Sql;
import futago.command.Action;
import futago.operation.PlanningException;
import futago.operation.Proposal;
import futago.operation.TypedConfirmation;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Drops a login that owns nothing, with its privileges.
public record DropLogin(String login) implements DatabaseOperation {
  /// A database in which the login has privileges, or that it owns wholly or in part.
  private record Use(String database, boolean owns) {}

  @Override
  public String name() {
    return "login drop";
  }

  @Override
  public Proposal propose(RunningServer running)
      throws QueryException, PlanningException, RemoteException, InterruptedException {
    Login found = Names.login(running.catalog(), login);
    String name = found.name();
    if (Login.isReserved(name, running.spec())) {
      return Proposal.refused("databases.login.own", name);
    }
    Map<String, String> role = Map.of("role", Sql.literal(name));
    List<Use> uses =
        Rows.query(running.server(), ActiveServer.MAINTENANCE, "databases/dependencies", role)
            .all("use", Use.class);
    List<String> owned = uses.stream().filter(Use::owns).map(Use::database).toList();
    if (!owned.isEmpty()) {
      return Proposal.refused("databases.login.owns", name, String.join(", ", owned));
    }
    if (found.sessions() > 0) {
      return Proposal.refused("databases.login.in-use", name, found.sessions());
    }
    SqlSteps steps = running.steps();
    String revoke = "DROP OWNED BY " + Sql.name(name);
    var actions = new ArrayList<Action>();
    // Without a login, the role cannot come to own anything that DROP OWNED would delete.
    actions.add(
        steps.each(ActiveServer.MAINTENANCE, List.of("ALTER ROLE " + Sql.name(name) + " NOLOGIN")));
    uses.forEach(
        use -> actions.add(steps.inTransaction(use.database(), revocation(name, running.spec()))));
    actions.add(
        steps.inTransaction(
            ActiveServer.MAINTENANCE, List.of(revoke, "DROP ROLE " + Sql.name(name))));
    return running
        .ready(
            List.of(Message.of("databases.login.drop", name)),
            SqlSteps.step("database.drop-login").runs(actions))
        .confirmedByTyping(
            TypedConfirmation.ofObject(name, Message.of("databases.drop.type", name)))
        .concluding(() -> List.of(Message.of("databases.login.dropped", name)));
  }

  /// Before PostgreSQL 17, a role stays in the initial privileges of extensions, which breaks dumps
  /// and upgrades once it is gone.
  private static List<String> revocation(String name, ClusterSpec spec) {
    String revoke = "DROP OWNED BY " + Sql.name(name);
    if (Integer.parseInt(spec.postgresql().version()) >= 17) {
      return List.of(revoke);
    }
    return List.of(
        revoke,
        """
        UPDATE pg_init_privs SET initprivs = ARRAY(SELECT item FROM unnest(initprivs) item
          WHERE %s::regrole NOT IN (SELECT grantee FROM aclexplode(ARRAY[item])))
          WHERE %1$s::regrole IN (SELECT grantee FROM aclexplode(initprivs))\
        """
            .formatted(Sql.literal(Sql.name(name))));
  }
}
