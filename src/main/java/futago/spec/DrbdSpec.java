package futago.spec;

import java.util.Optional;

/// The DRBD settings.
///
/// @param resource DRBD's resource name
/// @param device the replicated device, such as `/dev/drbd0`
/// @param port the TCP port for replication
/// @param mount the mount point of the replicated file system
/// @param disk the backing disk of every node that does not specify its own
/// @param resyncRate DRBD's `resync-rate`, such as `40M`; if empty, 40M as on the slides
/// @param tunnel when replication is encrypted
public record DrbdSpec(
    String resource,
    String device,
    int port,
    String mount,
    DiskSpec disk,
    Optional<String> resyncRate,
    TunnelUse tunnel) {
  /// Returns the resynchronization rate in bytes per second.
  public long resyncBytesPerSecond() {
    return DiskRules.rateInKib(resyncRate.orElse("40M")).orElseThrow() * 1024;
  }

  /// Returns a copy with another use of the tunnel.
  public DrbdSpec withTunnel(TunnelUse use) {
    return new DrbdSpec(resource, device, port, mount, disk, resyncRate, use);
  }

  /// Returns the minor number, such as 0 for `/dev/drbd0`.
  public int minor() {
    return Integer.parseInt(device.substring("/dev/drbd".length()));
  }
}
