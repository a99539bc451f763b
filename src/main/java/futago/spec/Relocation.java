package futago.spec;

import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Derives the spec of a cluster on other machines. Whatever names the old machines or their
/// surroundings is replaced or left out, so that the new cluster cannot reach the old one.
///
/// @param nodes the new nodes, each with its disk
public record Relocation(List<NodeSpec> nodes, VirtualIp virtualIp) {
  /// Where the owner is told to create the SSH key of a repository. It differs between control
  /// machines, so it is not stored.
  public static final String IDENTITY = "~/.ssh/futago-backup";

  public Relocation {
    nodes = List.copyOf(nodes);
  }

  /// Whether a host can keep this name as a node.
  public static boolean isNodeName(String name) {
    return NameRules.NODE.validate(name).isEmpty() && !name.equals(WitnessSpec.NAME);
  }

  /// Returns the text that the repository holds. It has no logins and no fence devices, whose
  /// options can be secret.
  public static String portable(ClusterSpec spec) {
    ObjectNode root = SpecWriter.tree(spec);
    root.remove("platform");
    root.withArray("nodes").forEach(node -> ((ObjectNode) node).remove(List.of("ssh", "fencing")));
    if (spec.witness().flatMap(WitnessSpec::host).isPresent()) {
      root.withObjectProperty("witness").putObject("ssh");
    }
    if (root.path("failover") instanceof ObjectNode failover) {
      failover.remove(List.of("watchdog", "fencingDelaySeconds"));
    }
    if (root.path("backup").has("identity")) {
      root.withObjectProperty("backup").put("identity", IDENTITY);
    }
    return root.toString() + "\n";
  }

  /// Returns the spec that takes the place of a lost cluster.
  ///
  /// @param third the third machine, which becomes the witness if the cluster had one
  /// @param source where the backups have been found, which need not be where they were
  /// @param supportsSftp whether pgBackRest on the new machines does
  public ClusterSpec replacing(
      ClusterSpec lost, WitnessSpec third, OffsiteLocation source, boolean supportsSftp)
      throws InvalidSpecException {
    ObjectNode root = moved(lost, lost.witness().map(_ -> third));
    ObjectNode backup = root.withObjectProperty("backup");
    if (WitnessRepository.isUsedBy(lost)) {
      SshSpec login = third.ssh().orElseThrow();
      // The port of another SSH host is a forwarded one, which the nodes do not use.
      Optional<Integer> port = login.port().filter(_ -> third.isAt(login.host()));
      var kind = supportsSftp ? BackupRepository.Kind.SFTP : BackupRepository.Kind.HOST;
      backup.put("to", WitnessRepository.location(kind, third.address(), port));
      if (source.kind() != OffsiteLocation.Kind.DIRECTORY) {
        backup.put("offsite", source.text());
      }
    } else if (source.server().isPresent()) {
      backup.put("to", source.withoutRegion());
      source.region().ifPresent(region -> backup.put("region", region));
    }
    return SpecReader.parse(root.toString());
  }

  /// Returns the spec of a rehearsal, which only reads the backups of production. It has no
  /// witness, alerts or off-site copy, and admits only clients of its own network.
  public ClusterSpec rehearsing(ClusterSpec production) throws InvalidSpecException {
    ObjectNode root = moved(production, Optional.empty());
    root.remove(List.of("alerts", "prometheus", "mute"));
    root.withObjectProperty("backup").remove("offsite");
    root.withObjectProperty("postgresql").remove("clients");
    if (root.path("failover") instanceof ObjectNode failover) {
      failover.remove("witnessHeartbeatSeconds");
    }
    return SpecReader.parse(root.toString());
  }

  private ObjectNode moved(ClusterSpec old, Optional<WitnessSpec> witness) {
    ObjectNode root = SpecWriter.tree(old.withHosts(nodes, witness));
    root.remove("platform");
    root.withObjectProperty("drbd").remove("disk");
    root.putObject("virtualIp")
        .put("address", virtualIp.address())
        .put("prefix", virtualIp.prefix());
    if (root.path("failover") instanceof ObjectNode failover) {
      failover.remove(List.of("pingTargets", "watchdog", "fencingDelaySeconds"));
    }
    // The old cluster's own network moves with it.
    ArrayNode clients = root.withObjectProperty("postgresql").putArray("clients");
    old.postgresql().clients().stream()
        .map(network -> network.equals(old.virtualIpNetwork()) ? virtualIp.network() : network)
        .distinct()
        .forEach(clients::add);
    return root;
  }
}
