package futago.ui.settings;

import futago.operation.build.ExpiringAddresses;
import futago.operation.build.HostReport;
import futago.operation.build.VolumeGroup;
import futago.platform.OsRelease;
import futago.platform.Platform;
import futago.platform.Platforms;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Inspected hosts for the wizard's tests.
final class Reports {
  static final HostReport.Disk SYSTEM =
      new HostReport.Disk("/dev/sda1", 30L << 30, Optional.of("ext4"), Optional.of("/"), false);

  private Reports() {}

  static Optional<Platform> debian(int release) {
    return Platforms.of(
        OsRelease.parse("ID=debian\nVERSION_ID=\"%d\"\n".formatted(release)), "x86_64");
  }

  static HostReport.Disk empty(String path) {
    return new HostReport.Disk(path, 200L << 30, Optional.empty(), Optional.empty(), false);
  }

  /// The host as Ubuntu's installer leaves it.
  static HostReport withLvmAndDhcp(HostReport host, String group, long freeGiB) {
    return new HostReport(
        host.node(),
        host.hostName(),
        host.system(),
        host.platform(),
        host.root(),
        host.memoryMib(),
        host.disks(),
        host.interfaces(),
        host.clockAhead(),
        host.installed(),
        host.virtual(),
        Optional.empty(),
        List.of(new VolumeGroup(group, freeGiB << 30, Set.of("root"))),
        new ExpiringAddresses(Set.of(InetAddress.ofLiteral(host.node()))));
  }

  /// A fresh virtual machine with a system disk and the given ones.
  static HostReport of(String name, String address, int release, HostReport.Disk... disks) {
    return new HostReport(
        address,
        name,
        "Debian GNU/Linux " + release,
        debian(release),
        true,
        4096,
        Stream.concat(Stream.of(SYSTEM), Stream.of(disks)).toList(),
        List.of(
            new HostReport.Interface("docker0", "172.17.0.1", 16),
            new HostReport.Interface("ens18", address, 23)),
        Duration.ZERO,
        List.of(),
        true);
  }
}
