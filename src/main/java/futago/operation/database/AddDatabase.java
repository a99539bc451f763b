package futago.operation.database;

import futago.cluster.catalog.ActiveServer;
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
import futago.spec.PostgresqlSpec;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Adds a database that only its owner can connect to. The owner is created unless it exists.
///
/// @param owner blank for a login with the database's name
public record AddDatabase(String database, String owner, NewPassword password)
    implements DatabaseOperation {
  @Override
  public String name() {
    return "database add";
  }

  @Override
  public Proposal propose(RunningServer running)
      throws QueryException, PlanningException, RemoteException, InterruptedException {
    Catalog catalog = running.catalog();
    String name = Names.clean(database);
    String login = owner.isBlank() ? name : Names.clean(owner);
    Names.requireNone(
        Stream.of(
            Names.problemOfDatabase(name, catalog),
            Names.problemOfLogin(login, catalog, List.of()).filter(_ -> !login.isEmpty())));
    Optional<Login> role = catalog.role(login);
    boolean needsPassword = role.map(Login::awaitsPassword).orElse(true);
    Optional<Database> existing = catalog.database(name);
    boolean isUnfinished =
        existing
            .filter(each -> role.isPresent() && each.owner().equals(login))
            .filter(each -> !each.allowsConnections() || (needsPassword && !each.isOpen()))
            .isPresent();
    if (existing.isPresent() && !isUnfinished) {
      return Proposal.refused("databases.exists", name, existing.get().owner());
    }

    var open = new OpenDatabases(catalog);
    var statements = new ArrayList<String>();
    if (role.isEmpty()) {
      statements.add("CREATE ROLE " + Sql.name(login));
    }
    if (existing.isEmpty()) {
      statements.add(creation(running.spec().postgresql(), name, login));
    }
    statements.add("REVOKE ALL ON DATABASE %s FROM PUBLIC".formatted(Sql.name(name)));
    statements.add("ALTER DATABASE %s ALLOW_CONNECTIONS true".formatted(Sql.name(name)));

    var announcement = new ArrayList<Message>();
    announcement.add(
        Message.of(needsPassword ? "databases.add" : "databases.add.existing-owner", name, login));
    open.notice().ifPresent(announcement::add);
    SqlSteps steps = running.steps();
    Secret secret = needsPassword ? password.require(login) : PostgresPassword.UNKNOWN;
    return running
        .ready(
            announcement,
            open.closing(steps),
            SqlSteps.step("database.create").runs(steps.each(ActiveServer.MAINTENANCE, statements)),
            steps.activation(login, secret).plannedIf(needsPassword))
        .harmless()
        .concluding(() ->
            List.of(
                Message.of("databases.added", name),
                Message.of("databases.how-to-connect", Shell.quote(login))));
  }

  /// Nobody can connect before PUBLIC has lost its privileges. `template1` might be in use.
  private static String creation(PostgresqlSpec postgresql, String name, String owner) {
    String options = postgresql.content().createDatabaseOptions(postgresql.version());
    return "CREATE DATABASE %s OWNER %s ALLOW_CONNECTIONS false%s"
        .formatted(
            Sql.name(name), Sql.name(owner), options.isEmpty() ? " TEMPLATE template0" : options);
  }
}
