package futago.operation;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.reading.ClusterNodes;
import futago.cluster.reading.ClusterReader;
import futago.command.Facts;
import futago.command.Probe;
import futago.command.Run;
import futago.engine.Guard;
import futago.remote.CommandResult;
import futago.remote.OutputListener;
import futago.remote.ProbeRunner;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/// A cluster as an operation sees it. Hosts are contacted on demand, so either node may be absent.
///
/// @param nodes the connections, which the creator of the context closes
/// @param clock the nodes' clock
/// @param pace node seconds per real second; 1 except in accelerated simulations
/// @param secrets supplies the passwords that an operation needs
public record ClusterContext(
    ClusterSpec spec,
    ClusterNodes nodes,
    InstantSource clock,
    double pace,
    SecretResolver secrets) {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  /// Creates a context that cannot obtain secrets.
  public ClusterContext(ClusterSpec spec, ClusterNodes nodes, InstantSource clock, double pace) {
    this(spec, nodes, clock, pace, SecretResolver.withoutUser(Map.of()));
  }

  /// Returns the same connections with another spec.
  public ClusterContext withSpec(ClusterSpec other) {
    return new ClusterContext(other, nodes, clock, pace, secrets);
  }

  /// Returns the user's time zone, or UTC if the clock has none.
  public ZoneId zone() {
    return clock instanceof Clock local ? local.getZone() : ZoneOffset.UTC;
  }

  /// Reads the current status from the nodes that answer.
  public ClusterStatus status() throws InterruptedException {
    return new ClusterReader(spec, nodes, clock).read();
  }

  /// Returns the node with this name, which must be in the spec.
  public NodeSpec node(String name) {
    return spec.nodes().stream().filter(node -> node.name().equals(name)).findFirst().orElseThrow();
  }

  /// Runs read-only probes on a host.
  ///
  /// @throws RemoteException if the host cannot be reached
  public Facts probe(NodeSpec host, List<Probe> probes)
      throws RemoteException, InterruptedException {
    return ProbeRunner.runOrFail(probes, nodes.get(host.name()));
  }

  /// Returns a connection for each host, by name. Each one connects at its first command, and
  /// closing it has no effect.
  public Map<String, RemoteNode> hosts() {
    return nodes.names().stream()
        .collect(Collectors.toMap(name -> name, name -> new OnDemand(name, nodes)));
  }

  /// Creates a guard that judges the current status, and waits for as long as there is a problem.
  ///
  /// @param timeout how long to wait; zero checks once
  /// @param problem returns why the step must not start, or empty if it can
  public Guard guard(Duration timeout, Function<ClusterStatus, Optional<Finding>> problem) {
    return refusingGuard(
        timeout, status -> problem.apply(status).map(why -> new Proposal.Refused(why, true)));
  }

  /// Creates a guard that judges the current status, and waits only for retryable refusals.
  public Guard refusingGuard(
      Duration timeout, Function<ClusterStatus, Optional<Proposal.Refused>> refusal) {
    return new StatusGuard(this, timeout, refusal);
  }

  /// Asks an operation for its proposal, and retries for as long as the refusal is retryable.
  ///
  /// @param timeout how long to retry; zero means a single attempt
  /// @param onRetry receives each distinct reason that is being waited out
  public Proposal propose(Operation operation, Duration timeout, Consumer<Finding> onRetry)
      throws PlanningException, RemoteException, InterruptedException {
    Instant end = clock.instant().plus(timeout);
    var reported = new HashSet<Finding>();
    while (true) {
      boolean lastChance = !clock.instant().isBefore(end);
      Proposal proposal = operation.propose(this);
      if (lastChance || !(proposal instanceof Proposal.Refused refused) || !refused.retryable()) {
        return proposal;
      }
      if (reported.add(refused.why())) {
        onRetry.accept(refused.why());
      }
      TimeUnit.NANOSECONDS.sleep((long) (POLL_INTERVAL.toNanos() / pace));
    }
  }

  private record StatusGuard(
      ClusterContext cluster,
      Duration timeout,
      Function<ClusterStatus, Optional<Proposal.Refused>> refusal)
      implements Guard {
    @Override
    public Optional<Guard.Obstacle> evaluate() throws InterruptedException {
      return refusal
          .apply(cluster.status())
          .map(found ->
              new Guard.Obstacle(found.why().what(), found.why().remedy(), found.retryable()));
    }
  }

  private record OnDemand(String name, ClusterNodes nodes) implements RemoteNode {
    @Override
    public CommandResult run(Run run, OutputListener output)
        throws RemoteException, InterruptedException {
      return nodes.get(name).run(run, output);
    }

    @Override
    public void close() {}
  }
}
