package futago.spec;

import futago.text.Message;
import java.util.Optional;

/// Validates the constraints between fields. A field that has already failed its own validation is
/// empty or 0 here and is skipped.
record ClusterRules(ClusterSpec spec, Problems problems) {
  /// Records every conflict between fields.
  static void check(ClusterSpec spec, Problems problems) {
    var rules = new ClusterRules(spec, problems);
    if (spec.nodes().size() == 2) {
      rules.twoHosts();
      NodePairRules.check(spec.nodes(), problems);
    }
    WitnessRules.check(spec, problems);
    BackupMapper.check(spec, problems);
    SubnetRules.check(spec, problems);
    FailoverMapper.check(spec, problems);
    SettingsMapper.check(spec, problems);
    PortRules.check(spec, problems);
    rules.imagesOutsideMount();
    HeartbeatRules.check(spec.el6().heartbeat(), problems);
    spec.platform().ifPresent(name -> PlatformRules.check(spec, name, problems));
  }

  private void twoHosts() {
    NodeSpec act = spec.firstNode();
    NodeSpec sby = spec.secondNode();
    if (!sby.name().isEmpty() && sby.name().equals(act.name())) {
      problems.add("nodes[1].name", Message.of("spec.nodes.name", sby.name()));
    }
    if (!sby.address().isEmpty() && sby.address().equals(act.address())) {
      problems.add("nodes[1].address", Message.of("spec.nodes.address", sby.address()));
    } else if (!sby.ssh().host().isEmpty() && sameLogin(act.ssh(), sby.ssh())) {
      problems.add("nodes[1].ssh.host", Message.of("spec.nodes.login", sby.ssh().host()));
    }
  }

  private static boolean sameLogin(SshSpec one, SshSpec other) {
    return one.host().equals(other.host())
        && one.port().equals(other.port())
        && one.jump().equals(other.jump());
  }

  /// Rejects a disk image below the mount point, where its own file system would hide it.
  private void imagesOutsideMount() {
    Optional<DiskSpec> common = Optional.of(spec.drbd().disk());
    // If the common disk is only a copy of a node's disk, report the problem at that node.
    common
        .filter(disk -> spec.nodes().stream().noneMatch(node -> node.disk().equals(common)))
        .flatMap(this::validateImagePath)
        .ifPresent(message -> problems.add("drbd.disk.image", message));
    for (int i = 0; i < spec.nodes().size(); i++) {
      String path = JsonPath.item("nodes", i) + ".disk.image";
      spec.nodes()
          .get(i)
          .disk()
          .flatMap(this::validateImagePath)
          .ifPresent(message -> problems.add(path, message));
    }
  }

  private Optional<Message> validateImagePath(DiskSpec disk) {
    String mount = spec.drbd().mount();
    return !mount.isEmpty()
            && disk instanceof DiskSpec.Image image
            && image.image().startsWith(mount + "/")
        ? Optional.of(Message.of("spec.image.hidden", mount))
        : Optional.empty();
  }
}
