package futago.cluster.catalog;

import static java.nio.charset.StandardCharsets.UTF_8;

import futago.cluster.reading.ClusterNodes;
import futago.cluster.sql.QueryException;
import futago.cluster.sql.SqlSession;
import futago.command.Content;
import futago.command.Run;
import futago.platform.Superuser;
import futago.remote.CommandResult;
import futago.remote.OutputListener;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import java.io.ByteArrayOutputStream;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The running PostgreSQL, reached as the superuser through its node.
public record ActiveServer(ClusterSpec spec, RemoteNode node) implements SqlSession {
  /// The database for everything that all databases share.
  public static final String MAINTENANCE = "postgres";

  /// Longer than the statement timeouts in the queries. It only ends a server that hangs.
  private static final Duration TIMEOUT = Duration.ofSeconds(70);

  /// Finds the node on which PostgreSQL answers.
  ///
  /// @param known the active node, if the status has just named it
  /// @throws RemoteException if no node can be reached
  public static ActiveServer find(ClusterSpec spec, ClusterNodes nodes, Optional<String> known)
      throws QueryException, RemoteException, InterruptedException {
    if (spec.postgresql().version().equals("9.3")) {
      throw new QueryException("PostgreSQL 9.3 is too old; version 13 or later is required");
    }
    if (known.isPresent()) {
      return new ActiveServer(spec, nodes.get(known.get()));
    }
    var reasons = new ArrayList<String>();
    var unreachable = new ArrayList<RemoteException>();
    for (String name : spec.nodes().stream().map(NodeSpec::name).toList()) {
      try {
        var server = new ActiveServer(spec, nodes.get(name));
        server.query(MAINTENANCE, "SELECT 1;");
        return server;
      } catch (QueryException e) {
        reasons.add(name + ": " + e.getMessage());
      } catch (RemoteException e) {
        reasons.add(name + ": no SSH connection");
        unreachable.add(e);
      }
    }
    if (unreachable.size() == spec.nodes().size()) {
      throw unreachable.getFirst();
    }
    throw new QueryException(String.join("; ", reasons));
  }

  /// Returns a connection URI, in which no character of the name has a meaning to psql or libpq.
  public static String uri(String database) {
    return "postgresql:///" + URLEncoder.encode(database, UTF_8).replace("+", "%20");
  }

  /// Returns the command that runs a script until its first error.
  public Run psql(String database, Content script) {
    String options = "psql -XAtqw -v ON_ERROR_STOP=1 -v VERBOSITY=terse -d " + uri(database);
    return Superuser.client(spec, List.of(options.split(" "))).withInput(script);
  }

  @Override
  public List<String> query(String database, String statements)
      throws QueryException, RemoteException, InterruptedException {
    return query(database, statements, TIMEOUT);
  }

  List<String> query(String database, String statements, Duration timeout)
      throws QueryException, RemoteException, InterruptedException {
    CommandResult result = run(database, statements, timeout);
    if (!result.succeeded()) {
      throw new QueryException(reason(result.error()));
    }
    return result.output().lines().toList();
  }

  /// Returns the free space on the data disk.
  long freeBytes() throws QueryException, RemoteException, InterruptedException {
    Run df = Run.asRoot("df", "--output=avail", "--block-size=1", spec.drbd().mount());
    CommandResult result = node.run(df.within(TIMEOUT));
    if (!result.succeeded()) {
      throw new QueryException(result.error());
    }
    return Long.parseLong(result.output().lines().toList().getLast().strip());
  }

  /// Runs one script in each of the databases, and returns what it has printed until any error.
  List<String> queryEach(List<String> databases, String statements)
      throws RemoteException, InterruptedException {
    String script =
        databases.stream()
            .map(name -> "\\connect -reuse-previous=on " + uri(name) + "\n" + statements)
            .collect(Collectors.joining());
    return run(MAINTENANCE, script, TIMEOUT).output().lines().toList();
  }

  /// Returns the whole output, which can be longer than the result of a command.
  private CommandResult run(String database, String statements, Duration timeout)
      throws RemoteException, InterruptedException {
    var output = new ByteArrayOutputStream();
    CommandResult result =
        node.run(
            psql(database, new Content.Text(statements)).within(timeout),
            OutputListener.NONE.withRawOutput(output));
    return new CommandResult(result.status(), output.toString(UTF_8), result.error());
  }

  /// Returns a client program's error without its prompts and prefixes.
  public static String reason(String error) {
    return error
        .replaceAll("(?m)^Enter (new password|it again).*|^(psql|pg_dump): (error: )?|ERROR: +", "")
        .strip();
  }
}
