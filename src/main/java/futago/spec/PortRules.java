package futago.spec;

import futago.text.Message;
import java.util.List;

/// Checks that no port is used twice on a node. Only Corosync and the tunnel use UDP.
final class PortRules {
  private static final int SSH = 22;
  private static final List<Integer> COROSYNC = List.of(5405, 5406);

  private PortRules() {}

  static void check(ClusterSpec spec, Problems problems) {
    int drbd = spec.drbd().port();
    int postgresql = spec.postgresql().port();
    checkAgainstSsh("drbd.port", drbd, spec, problems);
    checkAgainstSsh("postgresql.port", postgresql, spec, problems);
    if (spec.usesTunnel() && COROSYNC.contains(drbd)) {
      problems.add("drbd.port", Message.of("spec.port.corosync", drbd));
    }
    if (drbd == postgresql && drbd != 0) {
      problems.add("postgresql.port", Message.of("spec.port.drbd", postgresql));
    }
  }

  private static void checkAgainstSsh(String path, int port, ClusterSpec spec, Problems problems) {
    spec.nodes().stream()
        .filter(node -> sshPortOf(node) == port)
        .findFirst()
        .ifPresent(node -> problems.add(path, Message.of("spec.port.ssh", port, node.name())));
  }

  /// Returns the SSH port on the node itself. A different SSH host name might be a port forwarder,
  /// whose port says nothing about the node.
  private static int sshPortOf(NodeSpec node) {
    return node.ssh().host().equals(node.address()) ? node.ssh().port().orElse(SSH) : SSH;
  }
}
