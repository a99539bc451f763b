package futago.spec;

import java.util.List;
import java.util.Locale;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Writes a spec as `cluster.json`. {@link SpecReader} reads the output back as an equal spec,
/// except for the secret part of alert URLs.
public final class SpecWriter {
  private static final JsonMapper MAPPER = new JsonMapper();

  private SpecWriter() {}

  /// Returns the spec as pretty-printed JSON that ends with a newline. Unused options are omitted.
  public static String write(ClusterSpec spec) {
    return text(tree(spec));
  }

  /// Returns the spec as JSON, omitting `postgresql.clients` if it has the default value, so that
  /// it follows a later change of the virtual IP.
  public static String writeForEditing(ClusterSpec spec) {
    ObjectNode root = tree(spec);
    if (spec.postgresql().clients().equals(List.of(spec.virtualIpNetwork()))) {
      root.withObjectProperty("postgresql").remove("clients");
    }
    return text(root);
  }

  private static String text(ObjectNode root) {
    return writer().writeValueAsString(root) + "\n";
  }

  static ObjectNode tree(ClusterSpec spec) {
    ObjectNode root = MAPPER.createObjectNode();
    root.put("name", spec.name());
    spec.platform().ifPresent(platform -> root.put("platform", platform.id()));
    var nodes = root.putArray("nodes");
    spec.nodes().forEach(node -> write(node, nodes.addObject()));
    root.putObject("virtualIp")
        .put("address", spec.virtualIp().address())
        .put("prefix", spec.virtualIp().prefix());
    write(spec.drbd(), root.putObject("drbd"));
    write(spec.postgresql(), root.putObject("postgresql"));
    if (!spec.hasFenceDevices()) {
      root.putObject("pacemaker").put("fencing", fencingId(spec.pacemaker().fencing()));
    }
    spec.witness().ifPresent(witness -> write(witness, root.putObject("witness")));
    spec.backup().ifPresent(backup -> BackupMapper.write(backup, root.putObject("backup")));
    FailoverMapper.write(spec.failover(), root);
    AlertMapper.write(spec.alerts(), root);
    El6Writer.write(spec.el6(), root);
    return root;
  }

  /// Returns the name of a fencing mode as written in the file.
  static String fencingId(PacemakerSpec.Fencing fencing) {
    return fencing.name().toLowerCase(Locale.ROOT);
  }

  private static void write(NodeSpec node, ObjectNode json) {
    json.put("name", node.name());
    json.put("address", node.address());
    json.put("interface", node.interfaceName());
    write(node.ssh(), json.putObject("ssh"));
    node.disk().ifPresent(disk -> write(disk, json.putObject("disk")));
    node.replication()
        .ifPresent(link ->
            json.putObject("replication")
                .put("address", link.address())
                .put("interface", link.interfaceName()));
    node.fencing().ifPresent(fencing -> write(fencing, json.putObject("fencing")));
  }

  private static void write(WitnessSpec witness, ObjectNode json) {
    json.put("address", witness.address());
    witness.ssh().ifPresent(ssh -> write(ssh, json.putObject("ssh")));
  }

  private static void write(SshSpec login, ObjectNode json) {
    json.put("host", login.host());
    login.port().ifPresent(port -> json.put("port", port));
    login.user().ifPresent(user -> json.put("user", user));
    login.identity().ifPresent(identity -> json.put("identity", identity));
    login.jump().ifPresent(jump -> json.put("jump", jump));
    if (login.sudo()) {
      json.put("sudo", true);
    }
  }

  private static void write(FencingSpec fencing, ObjectNode json) {
    json.put("agent", fencing.agent());
    ObjectNode options = json.putObject("options");
    fencing.options().forEach(options::put);
    if (!fencing.secret().equals(FencingSpec.defaultSecret(fencing.agent(), fencing.options()))) {
      json.put("secret", fencing.secret().orElse(FencingMapper.NO_SECRET));
    }
  }

  private static void write(PostgresqlSpec postgresql, ObjectNode json) {
    json.put("version", postgresql.version());
    json.put("port", postgresql.port());
    postgresql.clients().forEach(json.putArray("clients")::add);
    AccessSpec access = postgresql.access();
    access.database().ifPresent(name -> json.put("database", name));
    access.owner().ifPresent(name -> json.put("owner", name));
    access.policy().forEach(json::put);
    ContentMapper.write(postgresql.content(), json);
    if (!postgresql.settings().isEmpty()) {
      postgresql.settings().forEach(json.putObject("settings")::put);
    }
  }

  private static void write(DrbdSpec drbd, ObjectNode json) {
    json.put("resource", drbd.resource());
    json.put("device", drbd.device());
    json.put("port", drbd.port());
    json.put("mount", drbd.mount());
    write(drbd.disk(), json.putObject("disk"));
    drbd.resyncRate().ifPresent(rate -> json.put("resyncRate", rate));
    if (drbd.tunnel() != TunnelUse.NEVER) {
      json.put("tunnel", drbd.tunnel().word());
    }
  }

  private static void write(DiskSpec disk, ObjectNode json) {
    switch (disk) {
      case DiskSpec.Device device -> json.put("device", device.device());
      case DiskSpec.Volume volume ->
          json.put("device", volume.device()).put("volumeGiB", volume.sizeGiB());
      case DiskSpec.Image image -> json.put("image", image.image()).put("sizeMiB", image.sizeMiB());
    }
  }

  private static ObjectWriter writer() {
    // Use the same line endings on every OS, and no space before a colon.
    var indenter = new DefaultIndenter("  ", "\n");
    var separators =
        Separators.createDefaultInstance()
            .withObjectNameValueSpacing(Separators.Spacing.AFTER)
            .withArrayEmptySeparator("");
    var printer =
        new DefaultPrettyPrinter(separators)
            .withObjectIndenter(indenter)
            .withArrayIndenter(indenter);
    return MAPPER.writer().with(printer);
  }
}
