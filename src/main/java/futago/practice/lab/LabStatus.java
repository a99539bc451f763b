package futago.practice.lab;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The current status of a lab.
///
/// @param name the lab's name
/// @param namespace the network namespace, if it exists
/// @param image the image that backs the disks, if the lab has disks
/// @param nodes both nodes, and the witness if there is one
/// @param clusterJson the spec for the nodes, if the lab has been started
public record LabStatus(
    String name,
    Optional<String> namespace,
    Optional<String> image,
    List<Node> nodes,
    Optional<Path> clusterJson) {
  public LabStatus {
    nodes = List.copyOf(nodes);
  }

  /// The status of one machine.
  ///
  /// @param name its host name
  /// @param address its address on the lab network
  /// @param on whether it is powered on
  /// @param connected whether its link to the lab network is up
  /// @param reachable whether root can log in over SSH
  public record Node(
      String name, String address, boolean on, boolean connected, boolean reachable) {}

  /// Whether all machines accept SSH logins.
  public boolean ready() {
    return !nodes.isEmpty() && nodes.stream().allMatch(Node::reachable);
  }
}
