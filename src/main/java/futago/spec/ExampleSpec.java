package futago.spec;

import java.util.List;
import java.util.Optional;

/// The example cluster of the 2014 talk, with the nodes alice and bob.
public final class ExampleSpec {
  /// The address of the third machine, unless the user gives one.
  public static final String WITNESS = "192.168.137.9";

  public static final String MAIL_RECIPIENT = "admin@example.com";
  public static final String MAIL_SERVER = "smtp.example.com";

  private static final String DEBIAN_13_POSTGRESQL = "17";

  private static final DiskSpec SOME_DISK = new DiskSpec.Device("/dev/sdb1");

  /// The slides say "/dev/sdb1 or the like" and then show a file on a loop device.
  private static final DiskSpec SLIDES_DISK =
      new DiskSpec.Image("/srv/images/pgsql-data.img", 1024);

  private ExampleSpec() {}

  /// Returns the example for a platform. Without a platform, it uses PostgreSQL 9.3 as in the talk.
  public static ClusterSpec of(Optional<PlatformName> platform) {
    return new ClusterSpec(
        "pgha",
        List.of(
            node("alice", "192.168.137.101", Optional.of("~/.ssh/id_ed25519")),
            node("bob", "192.168.137.102", Optional.empty())),
        new VirtualIp("192.168.137.201", 24),
        new DrbdSpec(
            "pgsql",
            "/dev/drbd0",
            7788,
            "/mnt/pgsql-data",
            platform.equals(Optional.of(PlatformName.EL6_HEARTBEAT)) ? SLIDES_DISK : SOME_DISK,
            Optional.of("40M"),
            TunnelUse.NEVER),
        new PostgresqlSpec(
            platform.map(ExampleSpec::postgresqlVersion).orElse("9.3"),
            5432,
            List.of("192.168.137.0/24")),
        new PacemakerSpec(PacemakerSpec.Fencing.NONE),
        platform);
  }

  /// Returns the two nodes of the template, with the defaults of a new cluster. It omits the SSH
  /// port, user and key, because they would override the user's SSH configuration. The application
  /// gets its own role, except on the talk's platform.
  public static ClusterSpec template(PlatformName platform) {
    ClusterSpec all = of(Optional.of(platform));
    PostgresqlSpec talk = all.postgresql();
    return new ClusterSpec(
        all.name(),
        all.nodes().stream().map(ExampleSpec::withoutLogin).toList(),
        all.virtualIp(),
        all.drbd(),
        platform.hasCorosync()
            ? new PostgresqlSpec(
                talk.version(),
                talk.port(),
                talk.clients(),
                AccessSpec.NEW,
                talk.settings(),
                ContentSpec.forNewCluster(talk.version()))
            : talk,
        all.pacemaker(),
        all.platform());
  }

  /// Returns the template that `futago init` prints: a witness that also holds the backups, alerts,
  /// and encrypted replication. On Debian, it is for Debian 13.
  public static ClusterSpec recommended(PlatformName platform, String witness) {
    ClusterSpec pair = template(platform);
    PostgresqlSpec defaults = pair.postgresql();
    var postgresql =
        new PostgresqlSpec(
            platform == PlatformName.DEBIAN_COROSYNC ? DEBIAN_13_POSTGRESQL : defaults.version(),
            defaults.port(),
            defaults.clients(),
            defaults.access(),
            defaults.settings(),
            defaults.content());
    var server =
        new AlertChannel.Mail("smtp://" + MAIL_SERVER + ":587", Optional.empty(), Optional.empty());
    var mail =
        new AlertChannel(
            AlertChannel.Kind.MAIL, MAIL_RECIPIENT, Optional.of(server), Optional.empty(), "");
    return new ClusterSpec(
            pair.name(),
            pair.nodes(),
            pair.virtualIp(),
            pair.drbd().withTunnel(TunnelUse.AUTO),
            postgresql,
            pair.pacemaker(),
            pair.platform(),
            pair.el6(),
            Optional.of(new WitnessSpec(witness, Optional.of(new SshSpec(witness)))),
            Optional.of(
                new BackupSpec(
                    WitnessRepository.location(
                        BackupRepository.Kind.SFTP, witness, Optional.empty()),
                    BackupSpec.DEFAULT_DAYS,
                    BackupSpec.DEFAULT_TIME,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty())),
            pair.alerts(),
            pair.failover())
        .withChannels(List.of(mail));
  }

  private static NodeSpec withoutLogin(NodeSpec node) {
    var ssh = new SshSpec(node.ssh().host());
    return new NodeSpec(node.name(), node.address(), node.interfaceName(), ssh, node.disk());
  }

  /// Returns the PostgreSQL version that the platform ships.
  private static String postgresqlVersion(PlatformName platform) {
    return switch (platform) {
      case DEBIAN_COROSYNC -> "15";
      case UBUNTU_COROSYNC -> "16";
      case EL_COROSYNC -> "18";
      case EL6_HEARTBEAT -> "9.3";
    };
  }

  private static NodeSpec node(String name, String address, Optional<String> identity) {
    return new NodeSpec(
        name,
        address,
        "eth0",
        new SshSpec(
            address, Optional.of(22), Optional.of("root"), identity, Optional.empty(), false),
        Optional.empty());
  }
}
