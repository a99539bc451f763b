package futago.resilience;

import static futago.spec.PlatformName.DEBIAN_COROSYNC;
import static futago.spec.PlatformName.EL6_HEARTBEAT;

import futago.simulator.host.PackageLock;
import futago.simulator.machine.DiskTrouble;
import futago.simulator.machine.Faults;
import futago.spec.PlatformName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The faults that `FaultTest` injects.
final class FaultTable {
  /// The command that hangs.
  static final String HANGING = "modprobe drbd";

  static final List<PlatformName> BOTH =
      List.of(PlatformName.DEBIAN_COROSYNC, PlatformName.EL6_HEARTBEAT);
  private static final List<PlatformName> DEBIAN = List.of(DEBIAN_COROSYNC);
  private static final List<PlatformName> CENTOS = List.of(EL6_HEARTBEAT);
  private static final int DRBD_PORT = 7788;
  private static final String COMMAND = "engine.failure.command";
  private static final String WAIT = "engine.failure.wait";

  private FaultTable() {}

  private static final String NO_ANSWER =
      "E: Failed to fetch http://deb.debian.org/debian/x  Connection timed out [IP: 192.0.2.1 80]";

  private static final String NO_METADATA =
      "Error: Cannot retrieve repository metadata (repomd.xml) for repository: pgdg93. Please"
          + " verify its path and try again";

  static List<FaultRow> rows() {
    return List.of(
        new FaultRow(
            "SSH cut in the midst of a command",
            BOTH,
            nodes -> nodes.faults("bob").add(Harm.once("drbdadm up"), new Faults.Cut()),
            Harm::clear,
            fails("drbd.start", "bob", "remote.connection-lost", "bob")),
        new FaultRow(
            "a command that hangs",
            BOTH,
            nodes -> nodes.faults("alice").add(line -> line.equals(HANGING), new Faults.Hang()),
            Harm::clear,
            fails("drbd.start", "alice", "remote.deadline-passed", "alice")),
        new FaultRow(
            "a node rebooted in the midst of a stage",
            BOTH,
            nodes -> Harm.atOnce(nodes, "bob", "drbdadm up", () -> nodes.reboot("bob")),
            Harm::clear,
            fails("drbd.start", "bob", "remote.connection-lost", "bob")),
        new FaultRow(
            "both nodes rebooted",
            BOTH,
            nodes ->
                Harm.atOnce(
                    nodes,
                    "alice",
                    "mkfs",
                    () -> {
                      nodes.reboot("bob");
                      nodes.reboot("alice");
                    }),
            Harm::clear,
            fails("drbd.file-system", "alice", "remote.connection-lost", "alice")),
        new FaultRow(
            "disk full while a file is written",
            BOTH,
            nodes -> Harm.disk(nodes).begin(Harm.writtenTo(nodes), DiskTrouble.Kind.FULL),
            nodes -> Harm.disk(nodes).end(),
            fails("", "bob", "engine.failure.write", "disk-full", "No space left")),
        new FaultRow(
            "a file system that became read-only",
            BOTH,
            nodes -> Harm.disk(nodes).begin(Harm.writtenTo(nodes), DiskTrouble.Kind.READ_ONLY),
            nodes -> Harm.disk(nodes).end(),
            fails("", "bob", "engine.failure.write", "read-only", "Read-only")),
        new FaultRow(
            "another package manager at work, for a while",
            BOTH,
            Harm::lockedUntilSeen,
            Harm::clear,
            new Comes.Delayed("engine.delay.held", Harm.LOCK_HOLDER + " (unattended-upgr)")),
        new FaultRow(
            "another package manager at work, for good",
            BOTH,
            nodes ->
                new PackageLock(nodes.machine("bob")).take(Harm.LOCK_HOLDER, "unattended-upgr"),
            nodes -> new PackageLock(nodes.machine("bob")).free(Harm.LOCK_HOLDER),
            fails(
                "install.", "bob", WAIT, "package-lock", Harm.LOCK_HOLDER + " (unattended-upgr)")),
        new FaultRow(
            "a mirror that fails once",
            DEBIAN,
            Harm.failing("alice", Harm.once("apt-get .* -y .* install"), 100, NO_ANSWER),
            _ -> {},
            new Comes.Delayed("engine.delay.again", "Connection timed out")),
        new FaultRow(
            "a mirror that fails once",
            CENTOS,
            Harm.failing("alice", Harm.once("yum -y groupinstall"), 1, NO_METADATA),
            _ -> {},
            new Comes.Delayed("engine.delay.again", "repository: pgdg93")),
        new FaultRow(
            "a mirror that is gone for good",
            DEBIAN,
            Harm.failing("alice", Harm.matching("apt-get .* update"), 100, NO_ANSWER),
            Harm::clear,
            fails("install.lists", "alice", COMMAND, "fetch", "Connection timed out")),
        new FaultRow(
            "a mirror that is gone for good",
            CENTOS,
            Harm.failing("alice", Harm.matching("yum -y groupinstall"), 1, NO_METADATA),
            Harm::clear,
            fails(
                "install.postgresql-group",
                "alice",
                COMMAND,
                "yum-repository",
                "repository: pgdg93")),
        new FaultRow(
            "a clock off by an hour",
            BOTH,
            nodes -> nodes.machine("bob").clock().ahead(Duration.ofHours(1)),
            nodes -> nodes.machine("bob").clock().ahead(Duration.ZERO),
            new Comes.Refused(true, "stage.conflict.clocks", "bob")),
        new FaultRow(
            "no name server",
            DEBIAN,
            nodes -> Harm.mirrors(nodes).forEach(each -> each.lose("deb.debian.org")),
            nodes -> Harm.mirrors(nodes).forEach(each -> each.bringBack("deb.debian.org")),
            fails("install.lists", null, COMMAND, "name-resolution", "deb.debian.org")),
        new FaultRow(
            "no name server",
            CENTOS,
            nodes -> Harm.mirrors(nodes).forEach(each -> each.lose("www.elrepo.org")),
            nodes -> Harm.mirrors(nodes).forEach(each -> each.bringBack("www.elrepo.org")),
            fails("install.sources", null, COMMAND, "name-resolution", "www.elrepo.org")),
        new FaultRow(
            "the other node's name not found",
            BOTH,
            Harm.failing("bob", Harm.matching("getent ahostsv4 alice"), 2, ""),
            Harm::clear,
            fails("ossettings.link", "bob", WAIT, "peer-name", "/etc/nsswitch.conf")),
        new FaultRow(
            "postgres has another number on the other node",
            BOTH,
            nodes -> Harm.addPostgres(nodes, "postgres:x:120:130:somebody else's:/:/bin/sh"),
            Harm::likeOnAlice,
            new Comes.Refused(false, "stage.conflict.postgres-user", "120")),
        new FaultRow(
            "an MTU that is too small on the link",
            BOTH,
            nodes -> nodes.network().largestPacket(1400),
            nodes -> nodes.network().largestPacket(1500),
            new Comes.Refused(true, "stage.conflict.packets", "1400")),
        new FaultRow(
            "DRBD's port blocked on the way",
            DEBIAN,
            nodes -> nodes.network().block(DRBD_PORT, true),
            nodes -> nodes.network().block(DRBD_PORT, false),
            new Comes.Refused(true, "stage.conflict.port-blocked", "7788/tcp")),
        // On CentOS, a port probe is meaningless until the nodes' own firewalls have been opened.
        new FaultRow(
            "DRBD's port blocked on the way",
            CENTOS,
            nodes -> nodes.network().block(DRBD_PORT, true),
            nodes -> nodes.network().block(DRBD_PORT, false),
            new Comes.Refused(false, "stage.conflict.port-blocked", "7788/tcp")));
  }

  /// Expects a connection failure, whose remedy key is the error key plus `.cure`.
  private static Comes.Fails fails(String step, String node, String what, String named) {
    return new Comes.Fails(step, Optional.of(node), what, what + ".cure", named);
  }

  /// Expects a failure whose remedy comes from the named diagnosis.
  private static Comes.Fails fails(
      String step, String node, String what, String diagnosis, String named) {
    return new Comes.Fails(step, Optional.ofNullable(node), what, "diagnosis." + diagnosis, named);
  }
}
