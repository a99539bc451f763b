package futago.cluster.client;

import futago.command.Content;
import futago.command.Run;
import futago.command.Secret;
import futago.platform.Superuser;
import futago.remote.CommandResult;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Connects to the database at the virtual IP as a temporary role, which exists only during the
/// measurement. The role is created over SSH with a one-time password, and owns only the probe
/// table.
public final class RoleTarget implements ProbeTarget {
  /// The route that connects directly, without a tunnel through a node.
  public static final String DIRECTLY = "";

  public static final String TABLE = "public.futago_probe";

  static final String ROLE = "futago_probe";

  /// Drops the role, unless another probe is still writing to its table. A table that is kept
  /// passes to the superuser.
  private static final String DROP_ROLE =
      """
      DO $$BEGIN
      IF EXISTS (%3$s) AND EXISTS (SELECT 1 FROM pg_tables WHERE tableowner = '%2$s') THEN RETURN; END IF;
      ALTER TABLE IF EXISTS %1$s OWNER TO postgres;
      IF EXISTS (SELECT 1 FROM pg_roles WHERE rolname = '%2$s') THEN DROP OWNED BY %2$s; DROP ROLE %2$s; END IF;
      END$$;
      """
          .formatted(TABLE, ROLE, JdbcConnection.WRITERS);

  private static final Duration DEADLINE = Duration.ofSeconds(20);

  /// SQLSTATE 28, "Invalid Authorization Specification".
  private static final String REFUSED = "28";

  private final ClusterSpec spec;
  private final Nodes nodes;
  private final List<String> routes;
  private Optional<ProbeLogin> superuser;
  private Optional<ProbeTarget> open = Optional.empty();
  private boolean roleCreated;

  /// The connections to the nodes.
  @FunctionalInterface
  public interface Nodes {
    /// Returns the connection to a node, and opens it if necessary.
    RemoteNode get(String node) throws RemoteException, InterruptedException;
  }

  /// Creates the target without connecting.
  ///
  /// @param routes the nodes to tunnel through, or {@link #DIRECTLY}; the first route that connects
  ///   is used
  /// @param superuser the password of `postgres`, if known. No role is created as long as
  ///   `postgres` can log in over the network
  public RoleTarget(
      ClusterSpec spec, Nodes nodes, List<String> routes, Optional<Secret> superuser) {
    this.spec = spec;
    this.nodes = nodes;
    this.routes = List.copyOf(routes);
    this.superuser =
        superuser
            .filter(_ -> !spec.postgresql().access().superuserIsLocal())
            .map(ProbeLogin::superuser);
  }

  /// Retries a rejected login once with a new password, because another probe might have changed
  /// the password or dropped the role.
  @Override
  public ProbeConnection open() throws ProbeException {
    try {
      return target().open();
    } catch (ProbeException e) {
      if (e.getCause() instanceof SQLException sql
          && sql.getSQLState() != null
          && sql.getSQLState().startsWith(REFUSED)) {
        resetLogin();
        return target().open();
      }
      throw e;
    }
  }

  private synchronized ProbeTarget target() throws ProbeException {
    if (open.isEmpty()) {
      ProbeLogin login = superuser.isPresent() ? superuser.get() : createRole();
      List<ProbeTarget> all = routes.stream().map(route -> target(route, login)).toList();
      open = Optional.of(all.size() == 1 ? all.getFirst() : new RacingTarget(all));
    }
    return open.get();
  }

  private ProbeTarget target(String route, ProbeLogin login) {
    return route.equals(DIRECTLY)
        ? new JdbcTarget(spec, login)
        : new TunnelTarget(spec, login, () -> nodes.get(route));
  }

  private ProbeLogin createRole() throws ProbeException {
    Secret password = Secret.password();
    String method = JdbcTarget.method(spec.postgresql());
    // In PostgreSQL 9.3, password_encryption is a boolean, and "on" means md5.
    String kept = method.equals("md5") ? "on" : method;
    roleCreated = true;
    execute(
        """
        DO $$BEGIN IF NOT EXISTS (SELECT 1 FROM pg_roles WHERE rolname = '%1$s') THEN CREATE ROLE %1$s; END IF; END$$;
        SET password_encryption = '%5$s';
        ALTER ROLE %1$s LOGIN PASSWORD '%2$s';
        GRANT CONNECT ON DATABASE postgres TO %1$s;
        %3$s;
        ALTER TABLE %4$s OWNER TO %1$s;
        """
            .formatted(
                ROLE,
                new String(password.reveal(), StandardCharsets.US_ASCII),
                JdbcConnection.CREATE,
                TABLE,
                kept));
    return new ProbeLogin(ROLE, password);
  }

  /// Runs the statements on the active node. It tries each node in turn, because psql fails on the
  /// standby.
  private void execute(String statements) throws ProbeException {
    String port = Integer.toString(spec.postgresql().port());
    Run psql =
        Superuser.psql(spec, "psql", "-q", "-v", "ON_ERROR_STOP=1", "-p", port)
            .withInput(new Content.Confidential(Secret.of(statements)))
            .within(DEADLINE);
    var why = new ProbeException("no node has the database", null);
    for (NodeSpec node : spec.nodes()) {
      try {
        CommandResult result = nodes.get(node.name()).run(psql);
        if (result.succeeded()) {
          return;
        }
        why = new ProbeException(node.name() + ": " + result.error().strip(), null);
      } catch (RemoteException e) {
        why = new ProbeException(e.getMessage(), e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new ProbeException("interrupted", e);
      }
    }
    throw why;
  }

  private synchronized void resetLogin() {
    open.ifPresent(ProbeTarget::close);
    open = Optional.empty();
    superuser = Optional.empty();
  }

  /// Drops the role. If no node answers, the role remains until the next run, with a password that
  /// is stored nowhere.
  @Override
  public synchronized void close() {
    open.ifPresent(ProbeTarget::close);
    open = Optional.empty();
    if (roleCreated) {
      roleCreated = false;
      try {
        execute(DROP_ROLE);
      } catch (ProbeException _) {
        // A failed cleanup must not keep the measurement from being reported.
      }
    }
  }
}
