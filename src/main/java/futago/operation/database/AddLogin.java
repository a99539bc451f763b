package futago.operation.database;

import futago.cluster.catalog.Access;
import futago.cluster.catalog.Catalog;
import futago.cluster.catalog.Database;
import futago.cluster.catalog.Login;
import futago.cluster.sql.QueryException;
import futago.cluster.sql.Sql;
import futago.command.Secret;
import futago.command.Shell;
import futago.operation.PlanningException;
import futago.operation.Proposal;
import futago.operation.build.PostgresPassword;
import futago.remote.RemoteException;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Adds a login for one database, or gives an existing login access to another one.
public record AddLogin(String login, String database, boolean readOnly, NewPassword password)
    implements DatabaseOperation {
  @Override
  public String name() {
    return "login add";
  }

  @Override
  public Proposal propose(RunningServer running)
      throws QueryException, PlanningException, RemoteException, InterruptedException {
    Catalog catalog = running.catalog(database);
    Database target = Names.database(catalog, database);
    String name = Names.clean(login);
    Names.requireNone(Stream.of(Names.problemOfLogin(name, catalog, List.of(target))));
    Optional<Login> existing = catalog.role(name);
    boolean needsPassword = existing.map(Login::awaitsPassword).orElse(true);
    Access wanted = readOnly ? Access.READ_ONLY : Access.READ_WRITE;
    Access current = existing.map(each -> catalog.accessOf(each, target)).orElse(Access.CONNECT);
    // Repeating the grants covers the tables of roles that have been added since.
    if (current != Access.CONNECT && current != wanted) {
      return Proposal.refused(
          "databases.login.has-access", name, target.name(), current.describe());
    }
    Privileges privileges = Privileges.read(running.server(), catalog, target);
    Optional<Privileges.PublicWrite> fixed =
        privileges.publicWrites().stream().filter(each -> !each.isFromOwner()).findFirst();
    if (readOnly && fixed.isPresent()) {
      return Proposal.refused("databases.login.public-write", fixed.get().objects());
    }

    var open = new OpenDatabases(catalog);
    var statements = new ArrayList<String>();
    if (existing.isEmpty()) {
      statements.add("CREATE ROLE " + Sql.name(name));
    }
    statements.addAll(
        readOnly ? privileges.readOnly(name, existing.isPresent()) : privileges.readWrite(name));

    var announcement = new ArrayList<Message>();
    announcement.add(
        Message.of(
            needsPassword ? "databases.login.add" : "databases.login.add.existing",
            name,
            target.name(),
            wanted.describe()));
    open.notice().ifPresent(announcement::add);
    if (readOnly && !privileges.publicWrites().isEmpty()) {
      announcement.add(Message.of("databases.login.add.public", target.name()));
    }
    SqlSteps steps = running.steps();
    Secret secret = needsPassword ? password.require(name) : PostgresPassword.UNKNOWN;
    return running
        .ready(
            announcement,
            open.closing(steps),
            SqlSteps.step("database.grant").runs(steps.inTransaction(target.name(), statements)),
            steps.activation(name, secret).plannedIf(needsPassword))
        .harmlessIf(needsPassword)
        .concluding(() ->
            List.of(
                Message.of("databases.login.added", name, target.name(), wanted.describe()),
                Message.of("databases.how-to-connect", Shell.quote(name))));
  }
}
