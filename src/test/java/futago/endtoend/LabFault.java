package futago.endtoend;

import futago.resilience.Comes;
import java.util.List;
import java.util.Optional;

/// A fault on real nodes that `apply` encounters before or during its first steps. Those steps are
/// fast, which keeps the tests short.
///
/// @param name a human-readable description
/// @param inject injects the fault
/// @param repair fixes the fault as an operator would
/// @param arguments the `apply` options that limit how far it runs
/// @param status the expected exit status
/// @param comes the expected outcome and messages
record LabFault(
    String name,
    FaultAction inject,
    FaultAction repair,
    List<String> arguments,
    int status,
    Comes comes) {
  private static final int CLOCK_STEPS = 3600;

  /// An operation on the lab that injects or removes a fault.
  interface FaultAction {
    void applyTo(LabCluster cluster) throws Exception;
  }

  /// The directory of the first file that `apply` writes. No other program uses it yet.
  private static final String DIRECTORY = "/etc/postgresql-common";

  /// Options that stop `apply` at the first download (`LISTS`) or the first file write (`FILE`).
  private static final List<String> LISTS = List.of("--until", "install.lists");

  private static final List<String> FILE = List.of("--until", "install.no-default-database");

  /// Returns the faults that preflight checks detect before anything changes.
  static List<LabFault> inPreflight() {
    return List.of(
        new LabFault(
            "a clock off by an hour",
            on(
                "bob",
                "systemctl stop systemd-timesyncd && date -s '+%d seconds'".formatted(CLOCK_STEPS)),
            on(
                "bob",
                "date -s '-%d seconds' && systemctl start systemd-timesyncd"
                    .formatted(CLOCK_STEPS)),
            List.of(),
            3,
            new Comes.Refused(true, "stage.conflict.clocks", "bob")),
        new LabFault(
            "an MTU that is too small on the link",
            cluster -> mtu(cluster, 1400),
            cluster -> mtu(cluster, 1500),
            List.of(),
            3,
            new Comes.Refused(true, "stage.conflict.packets", "1400")),
        new LabFault(
            "DRBD's port blocked",
            on("bob", PacketDrops.begin("ip_proto tcp dst_port 7788")),
            on("bob", PacketDrops.END),
            List.of(),
            3,
            new Comes.Refused(true, "stage.conflict.port-blocked", "7788/tcp")));
  }

  /// Returns the faults that surface in the first steps.
  static List<LabFault> inFirstSteps() {
    return List.of(
        new LabFault(
            "no name server",
            on("alice", "cp -p /etc/resolv.conf /root/guard-resolv && : >/etc/resolv.conf"),
            on("alice", "cat /root/guard-resolv >/etc/resolv.conf && rm /root/guard-resolv"),
            LISTS,
            1,
            new Comes.Fails(
                "install.lists",
                Optional.of("alice"),
                "engine.failure.command",
                "diagnosis.name-resolution",
                "resolv")),
        new LabFault(
            "another package manager at work, for a while",
            // Take the lock with fcntl(2), as dpkg does.
            on(
                "bob",
                "nohup perl -e 'use Fcntl; open(my $lock, \">>\", \"/var/lib/dpkg/lock-frontend\")"
                    + " or die; my $all = pack(\"s s x4 q q i x4\", F_WRLCK, 0, 0, 0, 0);"
                    + " fcntl($lock, F_SETLK, $all) or die; sleep 150' >/dev/null 2>&1 </dev/null &"
                    + " sleep 3"),
            on("bob", "! pgrep -x perl >/dev/null"),
            LISTS,
            0,
            new Comes.Delayed("engine.delay.held", "(perl)")),
        new LabFault(
            "a file system that is read-only",
            on("bob", "mkdir -p %1$s && mount -t tmpfs -o ro guard %1$s".formatted(DIRECTORY)),
            on("bob", "umount %1$s && rmdir %1$s".formatted(DIRECTORY)),
            FILE,
            1,
            new Comes.Fails(
                "install.no-default-database",
                Optional.of("bob"),
                "engine.failure.write",
                "diagnosis.read-only",
                "Read-only")),
        new LabFault(
            "a disk that is full",
            on(
                "bob",
                ("mkdir -p %1$s && mount -t tmpfs -o size=16k guard %1$s &&"
                        + " ! dd if=/dev/zero of=%1$s/all bs=1k count=64 2>/dev/null")
                    .formatted(DIRECTORY)),
            on("bob", "umount %1$s && rmdir %1$s".formatted(DIRECTORY)),
            FILE,
            1,
            new Comes.Fails(
                "install.no-default-database",
                Optional.of("bob"),
                "engine.failure.write",
                "diagnosis.disk-full",
                "No space left")));
  }

  /// Returns a fault that makes the step's only command hang, by replacing `hostname` with `sleep`.
  static LabFault hanging() {
    return new LabFault(
        "a command that hangs",
        on(
            "alice",
            "printf '#!/bin/sh\\nexec sleep 4321\\n' >/root/guard-hostname &&"
                + " chmod 755 /root/guard-hostname &&"
                // Change the host name first, or the step might have nothing to do.
                + " hostname guard && mount --bind /root/guard-hostname \"$(readlink -f \"$(command"
                + " -v hostname)\")\""),
        on(
            "alice",
            "! pgrep -f 'slee[p] 4321' >/dev/null && umount \"$(readlink -f \"$(command -v"
                + " hostname)\")\" && rm /root/guard-hostname"),
        List.of("--until", "ossettings.host-name"),
        1,
        new Comes.Fails(
            "ossettings.host-name",
            Optional.of("alice"),
            "remote.deadline-passed",
            "remote.deadline-passed.cure",
            "300"));
  }

  private static FaultAction on(String node, String command) {
    return cluster -> cluster.runOrFail(node, command);
  }

  /// Sets the MTU of the bridge ports between the nodes. Larger packets are silently dropped.
  private static void mtu(LabCluster cluster, int bytes) throws Exception {
    String links = cluster.inside("ip", "-o", "link", "show", "master", "br0").output();
    for (String line : links.lines().toList()) {
      String device = line.replaceFirst("^\\d+: ([^:@]+).*$", "$1");
      cluster.inside("ip", "link", "set", "dev", device, "mtu", String.valueOf(bytes));
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
