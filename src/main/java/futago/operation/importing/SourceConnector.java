package futago.operation.importing;

import futago.cluster.sql.QueryException;
import futago.cluster.sql.SqlSession;
import futago.command.Secret;
import futago.operation.ClusterContext;
import futago.operation.SecretResolver;
import futago.operation.importing.catalog.CatalogReader;
import futago.operation.importing.catalog.JdbcSession;
import futago.operation.importing.source.ServerUri;
import futago.remote.Forward;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import futago.spec.Networks;
import futago.spec.NodeSpec;
import futago.stage.Change;
import futago.text.Message;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds a way to a source server, and owns the tunnels that it needs.
final class SourceConnector implements AutoCloseable {
  static final String PASSWORD_VARIABLE = "FUTAGO_SOURCE_PASSWORD";

  private static final String LOOPBACK = "127.0.0.1";

  private final List<String> namedDatabases;
  private final Map<String, Forward> reverseForwards = new HashMap<>();
  private final List<Forward> forwards = new ArrayList<>();
  private ServerUri uri;

  /// The way that has worked, so that planning again does not wait for the others to time out.
  private Optional<Message> knownWay = Optional.empty();

  /// A login that has succeeded.
  ///
  /// @param access how the node connects; empty if this computer does
  record Connection(CatalogReader reader, Optional<SourceAccess> access) {}

  /// Thrown if no way leads to the source.
  static final class UnreachableException extends Exception {
    private static final long serialVersionUID = 1L;

    final transient Message problem;

    UnreachableException(Message problem) {
      super(problem.key());
      this.problem = problem;
    }
  }

  private interface Opener {
    SqlSession open() throws IOException, RemoteException, InterruptedException;
  }

  private record Way(Message name, Opener opener) {}

  SourceConnector(ServerUri uri, List<String> namedDatabases) {
    this.uri = uri;
    this.namedDatabases = namedDatabases;
  }

  /// Connects from the active node: directly if possible, or else through this computer.
  Connection connectFrom(NodeSpec node, ClusterContext cluster, ImportProgram program)
      throws UnreachableException, InterruptedException {
    var ways = new ArrayList<Way>();
    if (isOn(node)) {
      ways.add(throughSocket(node, cluster, program));
    }
    if (!uri.isLocal()) {
      ways.add(
          new Way(
              Message.of("import.way.node", node.name()),
              () -> session(node, cluster, program, direct(cluster.spec(), program))));
    }
    ways.add(
        new Way(
            Message.of("import.way.tunnel", node.name()),
            () -> session(node, cluster, program, tunneled(node, cluster, program))));
    try {
      return connect(ways, cluster.secrets());
    } catch (UnreachableException e) {
      boolean isOnStandby = !isOn(node) && cluster.spec().nodes().stream().anyMatch(this::isOn);
      throw isOnStandby
          ? new UnreachableException(
              Message.of("import.obstacle.on-standby", e.problem, uri.host()))
          : e;
    }
  }

  /// Connects without the programs of a built cluster: from this computer, or through a node.
  Connection connectWithoutCluster(ClusterContext cluster, ImportProgram program)
      throws UnreachableException, InterruptedException {
    var ways = new ArrayList<Way>();
    List<NodeSpec> nodes = cluster.spec().nodes();
    nodes.stream()
        .filter(this::isOn)
        .forEach(node -> ways.add(throughSocket(node, cluster, program)));
    String host = address(cluster.spec());
    ways.add(
        new Way(Message.of("import.way.computer"), () -> new JdbcSession(uri, host, uri.port())));
    if (!uri.isLocal()) {
      ways.add(
          new Way(
              Message.of("import.way.node", nodes.getFirst().name()),
              () -> {
                forwards.add(
                    cluster.nodes().get(nodes.getFirst().name()).forward(host, uri.port()));
                return new JdbcSession(uri, LOOPBACK, forwards.getLast().port());
              }));
    }
    return connect(ways, cluster.secrets());
  }

  /// Returns how the other node could reach the source, if the active one fails.
  SourceAccess accessAfterFailover(
      SourceAccess current, NodeSpec standby, ClusterContext cluster, ImportProgram program)
      throws InterruptedException {
    try {
      return current.isTunneled()
          ? tunneled(standby, cluster, program)
          : direct(cluster.spec(), program);
    } catch (IOException | RemoteException _) {
      return direct(cluster.spec(), program);
    }
  }

  private Connection connect(List<Way> ways, SecretResolver secrets)
      throws UnreachableException, InterruptedException {
    if (uri.password().isEmpty()) {
      Stream.of(PASSWORD_VARIABLE, "PGPASSWORD")
          .flatMap(name -> SecretResolver.given(secrets.environment(), name).stream())
          .findFirst()
          .ifPresent(password -> uri = uri.withPassword(password));
    }
    var failures = new ArrayList<Message>();
    for (Way way :
        ways.stream()
            .sorted(Comparator.comparing(each -> !knownWay.equals(Optional.of(each.name()))))
            .toList()) {
      try {
        CatalogReader reader = logIn(way, secrets);
        knownWay = Optional.of(way.name());
        return new Connection(
            reader,
            reader.session() instanceof NodeSession session ? session.access() : Optional.empty());
      } catch (QueryException | IOException e) {
        failures.add(Message.of("import.way.failed", way.name(), String.valueOf(e.getMessage())));
      } catch (RemoteException e) {
        failures.add(Message.of("import.way.failed", way.name(), e.userMessage()));
      }
    }
    throw new UnreachableException(
        Message.of(
            "import.obstacle.unreachable",
            uri.label(),
            uri.user(),
            Change.joined(failures).orElseThrow()));
  }

  private CatalogReader logIn(Way way, SecretResolver secrets)
      throws QueryException,
          IOException,
          UnreachableException,
          RemoteException,
          InterruptedException {
    List<String> databases =
        Stream.of(
                List.of("postgres", "template1"), uri.database().stream().toList(), namedDatabases)
            .flatMap(List::stream)
            .distinct()
            .toList();
    try {
      return CatalogReader.open(way.opener().open(), databases);
    } catch (QueryException e) {
      if (!e.needsPassword() || uri.password().isPresent()) {
        throw e;
      }
    }
    Secret password =
        secrets
            .prompt(Message.of("import.ask.source-password", uri.user(), uri.label()))
            .orElseThrow(() ->
                new UnreachableException(
                    Message.of("import.obstacle.no-password", uri.label(), uri.user())));
    uri = uri.withPassword(password);
    return CatalogReader.open(way.opener().open(), databases);
  }

  private boolean isOn(NodeSpec node) {
    return uri.host().equalsIgnoreCase(node.name())
        || Networks.isSameAddress(uri.host(), node.address());
  }

  /// This computer need not know the nodes by name.
  private String address(ClusterSpec spec) {
    return spec.nodes().stream()
        .filter(this::isOn)
        .map(NodeSpec::address)
        .findFirst()
        .orElse(uri.host());
  }

  private Way throughSocket(NodeSpec node, ClusterContext cluster, ImportProgram program) {
    List<String> socket = List.of("PGHOST=/var/run/postgresql", "PGPORT=" + uri.port());
    return new Way(
        Message.of("import.way.socket", node.name()),
        () ->
            session(
                node, cluster, program, SourceAccess.to(uri, socket, program.platform(), false)));
  }

  private SourceAccess direct(ClusterSpec spec, ImportProgram program) {
    return SourceAccess.to(
        uri, List.of("PGHOST=" + address(spec), "PGPORT=" + uri.port()), program.platform(), false);
  }

  /// The host's name stays, because its certificate is checked against it.
  private SourceAccess tunneled(NodeSpec node, ClusterContext cluster, ImportProgram program)
      throws IOException, RemoteException, InterruptedException {
    if (!reverseForwards.containsKey(node.name())) {
      reverseForwards.put(
          node.name(),
          cluster.nodes().get(node.name()).reverseForward(address(cluster.spec()), uri.port()));
    }
    List<String> address =
        List.of(
            "PGHOST=" + uri.host(),
            "PGHOSTADDR=" + LOOPBACK,
            "PGPORT=" + reverseForwards.get(node.name()).port());
    return SourceAccess.to(uri, address, program.platform(), true);
  }

  private static SqlSession session(
      NodeSpec node, ClusterContext cluster, ImportProgram program, SourceAccess access) {
    return new NodeSession(cluster.hosts().get(node.name()), program, Optional.of(access));
  }

  /// Returns the password with which the login has succeeded, if it needed one.
  Optional<Secret> password() {
    return uri.password();
  }

  @Override
  public void close() {
    Stream.concat(reverseForwards.values().stream(), forwards.stream()).forEach(Forward::close);
    reverseForwards.clear();
    forwards.clear();
  }
}
