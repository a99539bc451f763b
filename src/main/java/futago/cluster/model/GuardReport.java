package futago.cluster.model;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// What the service `futago-guard` reports on one node.
///
/// @param running whether the service is active and its status file is fresh
/// @param network the state of the client network
/// @param clientInterface the interface for clients; empty if unknown
/// @param targets the addresses that the service pings
/// @param toleratedPauseSeconds how long a node can be silent before it counts as failed
/// @param watchdog whether the node has a watchdog as the second fencing level
/// @param lastFencing with a watchdog, when a fence device last confirmed a fencing by this node
public record GuardReport(
    boolean running,
    Network network,
    String clientInterface,
    List<String> targets,
    int toleratedPauseSeconds,
    boolean watchdog,
    Optional<Instant> lastFencing) {
  public GuardReport {
    targets = List.copyOf(targets);
  }

  /// The client network as one node sees it.
  public enum Network {
    REACHABLE,
    /// The link is up, but no target answers.
    SILENT,
    /// No target answers, but database traffic flows: a firewall blocks ping.
    FILTERED,
    NO_CARRIER,
    NO_TARGETS,
    UNWATCHED,
    /// The service has reported nothing current.
    UNKNOWN
  }
}
