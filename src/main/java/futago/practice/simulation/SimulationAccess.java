package futago.practice.simulation;

import futago.cluster.reading.ClusterNodes;
import futago.operation.ClusterContext;
import futago.operation.PlanningException;
import futago.operation.build.ConnectFailedException;
import futago.operation.build.Site;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.remote.ssh.Credentials;
import futago.remote.ssh.HostKeyPolicy;
import futago.remote.ssh.SecretRequest;
import futago.remote.ssh.SshConnector;
import futago.remote.ssh.SshFiles;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Connects to the nodes of a simulation over SSH, without prompting. It uses temporary SSH files,
/// so that the user's own SSH files are neither read nor written.
public final class SimulationAccess implements AutoCloseable {
  private final SimulatedHosts simulation;
  private final Path directory;
  private final SshConnector connector;

  /// Creates a temporary directory for the SSH files.
  ///
  /// @throws IOException if the directory cannot be created
  public SimulationAccess(SimulatedHosts simulation) throws IOException {
    this.simulation = simulation;
    this.directory = Files.createTempDirectory("futago-simulation");
    this.connector =
        SshConnector.forSimulation(
            new SshFiles(
                directory,
                directory.resolve("config"),
                List.of(directory.resolve("known_hosts")),
                Optional.empty(),
                "root"));
  }

  /// Returns the temporary directory, which {@link #close} deletes.
  public Path directory() {
    return directory;
  }

  private Credentials credentials() {
    return request ->
        request.kind() == SecretRequest.Kind.SSH_PASSWORD
            ? Optional.of(simulation.password())
            : Optional.empty();
  }

  private HostKeyPolicy hostKeys() {
    return key -> key.fingerprint().equals(simulation.fingerprint(key.node()));
  }

  /// Connects to a node.
  ///
  /// @throws RemoteException if the connection fails, for example because the node is powered off
  public RemoteNode connect(NodeSpec node) throws RemoteException {
    return connector.connect(node, credentials(), hostKeys());
  }

  /// Returns the cluster for operations, with its own connections, which the caller must close.
  public ClusterContext cluster() {
    var nodes = new ClusterNodes(simulation.spec(), node -> () -> connect(node));
    return new ClusterContext(simulation.spec(), nodes, simulation.clock(), simulation.speed());
  }

  /// Connects to both nodes and inspects them.
  ///
  /// @throws ConnectFailedException if a connection cannot be established
  /// @throws RemoteException if a connection breaks
  /// @throws PlanningException if this cluster cannot be built on the nodes
  public Site open()
      throws ConnectFailedException, RemoteException, InterruptedException, PlanningException {
    return open(simulation.spec());
  }

  /// Connects to both nodes and inspects them, using another spec.
  public Site open(ClusterSpec spec)
      throws ConnectFailedException, RemoteException, InterruptedException, PlanningException {
    return Site.open(
        (node, credentials, keys) ->
            new SimulatedNode(connector.connect(node, credentials, keys), simulation),
        spec,
        credentials(),
        hostKeys());
  }

  @Override
  public void close() {
    try (Stream<Path> files = Files.walk(directory)) {
      files.sorted(Comparator.reverseOrder()).forEach(SimulationAccess::delete);
    } catch (IOException | UncheckedIOException e) {
      // Something is still writing to the directory. Leave it behind rather than delay closing the
      // window.
    }
  }

  private static void delete(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
