package futago.spec;

import futago.text.Message;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Maps a JSON document to a spec, and defines the fields with their rules and defaults.
final class SpecMapper {
  private static final String NODE_EXAMPLE =
      "{\"name\": \"alice\", \"address\": \"192.168.137.101\", \"interface\": \"eth0\"}";
  private static final String IMAGE_EXAMPLE = "/srv/images/pgsql-data.img";
  private static final List<String> FENCING =
      Stream.of(PacemakerSpec.Fencing.values()).map(SpecWriter::fencingId).toList();
  private static final String DISK_EXAMPLE = "{\"device\": \"/dev/sdb1\"}";

  private SpecMapper() {}

  /// Builds the spec. An invalid value is recorded as a problem and replaced with an empty string
  /// or 0.
  static ClusterSpec read(Json document, Problems problems) {
    var fields =
        FieldReader.of(
            document,
            problems,
            "name nodes virtualIp drbd postgresql pacemaker platform sources heartbeat selinux"
                + " witness backup alerts language mute prometheus failover $schema");
    String name = fields.required("name", "pgha", NameRules.CLUSTER);
    List<NodeSpec> nodes =
        fields
            .pair(
                "nodes",
                "[" + NODE_EXAMPLE + ", …]",
                "name address interface ssh disk replication fencing")
            .stream()
            .map(SpecMapper::node)
            .toList();
    VirtualIp virtualIp = virtualIp(fields);
    return new ClusterSpec(
        name,
        nodes,
        virtualIp,
        drbd(fields, nodes),
        postgresql(fields, virtualIp),
        pacemaker(fields, nodes),
        fields.text("platform", NameRules.PLATFORM).flatMap(PlatformName::of),
        El6Mapper.read(fields),
        witness(fields),
        BackupMapper.read(fields),
        AlertMapper.read(fields),
        FailoverMapper.read(fields));
  }

  private static NodeSpec node(FieldReader fields) {
    String name = fields.required("name", "alice", NameRules.NODE);
    String address = address(fields, "192.168.137.101");
    return new NodeSpec(
        name,
        address,
        interfaceName(fields, "eth0"),
        ssh(fields, address),
        disk(fields),
        replication(fields),
        FencingMapper.read(fields));
  }

  private static String interfaceName(FieldReader owner, String example) {
    return NameRules.interfaceName(owner.required("interface", example, NameRules.INTERFACE));
  }

  private static String address(FieldReader owner, String example) {
    return Ip.canonical(owner.required("address", example, NetworkRules.ADDRESS));
  }

  private static Optional<ReplicationSpec> replication(FieldReader node) {
    if (!node.has("replication")) {
      return Optional.empty();
    }
    FieldReader fields = node.optionalSection("replication", "address interface");
    return Optional.of(
        new ReplicationSpec(address(fields, "10.0.0.1"), interfaceName(fields, "eth1")));
  }

  private static Optional<WitnessSpec> witness(FieldReader spec) {
    if (!spec.has("witness")) {
      return Optional.empty();
    }
    FieldReader fields = spec.optionalSection("witness", "address ssh");
    String address = address(fields, "192.168.137.9");
    return Optional.of(
        new WitnessSpec(
            address, fields.has("ssh") ? Optional.of(ssh(fields, address)) : Optional.empty()));
  }

  static SshSpec ssh(FieldReader node, String address) {
    FieldReader fields = node.optionalSection("ssh", "host port user identity jump sudo");
    // The default, the node's address, is always valid as an explicit value too.
    Rule host = value -> value.equals(address) ? Optional.empty() : SshRules.HOST.validate(value);
    return new SshSpec(
        fields.text("host", host, address),
        fields.number("port", IntRange.PORT),
        fields.text("user", SshRules.USER),
        fields.text("identity", SshRules.IDENTITY),
        fields.text("jump", SshRules::jump),
        fields.flag("sudo"));
  }

  private static VirtualIp virtualIp(FieldReader spec) {
    FieldReader fields =
        spec.section("virtualIp", "{\"address\": \"192.168.137.201\"}", "address prefix");
    String address = address(fields, "192.168.137.201");
    boolean ipv6 = IpFamily.of(address) == IpFamily.SIX;
    return new VirtualIp(
        address, fields.number("prefix", NetworkRules.prefix(ipv6), ipv6 ? 64 : 24));
  }

  private static DrbdSpec drbd(FieldReader spec, List<NodeSpec> nodes) {
    FieldReader fields =
        spec.optionalSection("drbd", "resource device port mount disk resyncRate tunnel");
    return new DrbdSpec(
        fields.text("resource", NameRules.RESOURCE, "pgsql"),
        fields.text("device", DiskRules.DRBD_DEVICE, "/dev/drbd0"),
        fields.number("port", IntRange.PORT, 7788),
        fields.text("mount", DiskRules.MOUNT, "/mnt/pgsql-data"),
        commonDisk(fields, nodes),
        fields.text("resyncRate", DiskRules::resyncRate),
        fields.text("tunnel", TunnelUse.RULE).map(TunnelUse::of).orElse(TunnelUse.NEVER));
  }

  /// Returns the disk for nodes that do not specify their own. If it is omitted and both nodes have
  /// one, the first node's disk is used.
  private static DiskSpec commonDisk(FieldReader drbd, List<NodeSpec> nodes) {
    boolean everyNodeHasOne =
        !nodes.isEmpty() && nodes.stream().allMatch(node -> node.disk().isPresent());
    if (!everyNodeHasOne) {
      drbd.requirePresent("disk", DISK_EXAMPLE);
    }
    return Stream.concat(disk(drbd).stream(), nodes.stream().flatMap(n -> n.disk().stream()))
        .findFirst()
        .orElse(new DiskSpec.Device(""));
  }

  /// Reads the `disk` of a node or of the `drbd` section, if present.
  private static Optional<DiskSpec> disk(FieldReader owner) {
    if (owner.isOmitted("disk")) {
      return Optional.empty();
    }
    FieldReader fields = owner.optionalSection("disk", "device volumeGiB image sizeMiB");
    Optional<String> device =
        fields.text("device", fields.has("volumeGiB") ? DiskRules.VOLUME : DiskRules.DEVICE);
    Optional<Integer> volumeGiB = fields.number("volumeGiB", DiskRules.VOLUME_GIB);
    if (fields.has("image")) {
      if (fields.has("volumeGiB")) {
        fields.reject("volumeGiB", Message.of("volume.spec.image"));
      }
      if (fields.has("device")) {
        owner.reject("disk", Message.of("spec.disk.both"));
      }
      return Optional.of(
          new DiskSpec.Image(
              fields.required("image", IMAGE_EXAMPLE, DiskRules.IMAGE),
              fields.required("sizeMiB", "1024", DiskRules.IMAGE_MIB)));
    }
    if (fields.isOmitted("device") && fields.isOmitted("image")) {
      owner.reject("disk", Message.of("spec.disk.neither", DISK_EXAMPLE));
    } else if (fields.has("device") && fields.has("sizeMiB")) {
      fields.reject("sizeMiB", Message.of("spec.disk.size"));
    }
    String path = device.orElse("");
    return Optional.of(
        volumeGiB.isPresent()
            ? new DiskSpec.Volume(path, volumeGiB.get())
            : new DiskSpec.Device(path));
  }

  private static PostgresqlSpec postgresql(FieldReader spec, VirtualIp virtualIp) {
    FieldReader fields =
        spec.section(
            "postgresql",
            "{\"version\": \"15\"}",
            "version port clients database owner superuser otherSuperusers tls settings locale"
                + " encoding extensions sortLanguage");
    String version = fields.required("version", "15", PostgresqlRules::version);
    return new PostgresqlSpec(
        version,
        fields.number("port", PostgresqlRules.PORT, 5432),
        ClientNetworks.read(fields, virtualIp),
        PostgresqlRules.access(fields),
        SettingsMapper.read(fields),
        ContentMapper.read(fields, version));
  }

  private static PacemakerSpec pacemaker(FieldReader spec, List<NodeSpec> nodes) {
    FieldReader fields = spec.optionalSection("pacemaker", "fencing");
    if (fields.has("fencing") && nodes.stream().anyMatch(node -> node.fencing().isPresent())) {
      fields.reject("fencing", Message.of("spec.fencing.none"));
    }
    Optional<String> fencing = fields.text("fencing", NameRules.oneOf(FENCING));
    return new PacemakerSpec(
        fencing
            .map(word -> PacemakerSpec.Fencing.valueOf(word.toUpperCase(Locale.ROOT)))
            .orElse(PacemakerSpec.Fencing.NONE));
  }
}
