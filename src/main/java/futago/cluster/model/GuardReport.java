package futago.cluster.model;

import java.util.List;

/// What the service `futago-guard` reports on one node.
///
/// @param running whether the service is active and its status file is fresh
/// @param network the state of the client network
/// @param clientInterface the interface for clients; empty if unknown
/// @param targets the addresses that the service pings
public record GuardReport(
    boolean running, Network network, String clientInterface, List<String> targets) {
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
