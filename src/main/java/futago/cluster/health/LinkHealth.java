package futago.cluster.health;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.NetworkLink;
import futago.cluster.model.Topic;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The state of one of the two Corosync links between the nodes.
///
/// @param addresses the link addresses of the nodes that report it
/// @param works whether the nodes can communicate over the link
record LinkHealth(String addresses, boolean works) {
  /// Both links in Corosync's order; empty if the cluster has only one network.
  static List<LinkHealth> of(ClusterStatus status) {
    List<List<NetworkLink>> reported =
        status.nodes().stream()
            .map(report -> report.links())
            .filter(links -> links.size() == 2)
            .toList();
    var networks = new ArrayList<LinkHealth>();
    for (int i = 0; i < 2 && !reported.isEmpty(); i++) {
      int number = i;
      List<NetworkLink> ends = reported.stream().map(links -> links.get(number)).toList();
      networks.add(
          new LinkHealth(
              ends.stream().map(NetworkLink::address).collect(Collectors.joining(" – ")),
              ends.stream().allMatch(NetworkLink::connected)));
    }
    return List.copyOf(networks);
  }

  /// Present if exactly one link is down. If both are down, another finding already reports that
  /// the nodes cannot communicate.
  static Optional<Finding> finding(ClusterStatus status) {
    List<LinkHealth> networks = of(status);
    if (networks.stream().filter(LinkHealth::works).count() != 1) {
      return Optional.empty();
    }
    return Optional.of(
            networks.getFirst().works()
                ? Finding.of("cluster.finding.second-network-down", networks.getLast().addresses())
                : Finding.of("cluster.finding.first-network-down", networks.getFirst().addresses()))
        .map(finding -> finding.about(Topic.LINKS));
  }

  Message describe() {
    return Message.of(
        works ? "cluster.text.network-works" : "cluster.text.network-down", addresses);
  }
}
