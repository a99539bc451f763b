package futago.operation.build;

import futago.platform.Platform;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The result of inspecting a host, for a user who is about to build a cluster on it.
///
/// @param node the node's name in the spec
/// @param hostName the output of `uname -n`
/// @param system the operating system's own display name
/// @param platform empty if Futago does not support the operating system
/// @param root whether commands run as root
/// @param memoryMib the memory in MiB; 0 if unknown
/// @param disks the disks, partitions and logical volumes
/// @param interfaces the network interfaces that have an address; a dual-stack interface is listed
///   twice
/// @param clockAhead how far the host's clock is ahead of the local one; negative if it is behind
/// @param installed the cluster and database packages that are already installed
/// @param virtual whether it is a virtual machine, other than one for practice
public record HostReport(
    String node,
    String hostName,
    String system,
    Optional<Platform> platform,
    boolean root,
    long memoryMib,
    List<Disk> disks,
    List<Interface> interfaces,
    Duration clockAhead,
    List<String> installed,
    boolean virtual) {
  public HostReport {
    disks = List.copyOf(disks);
    interfaces = List.copyOf(interfaces);
    installed = List.copyOf(installed);
  }

  public boolean supported() {
    return platform.isPresent();
  }

  public boolean hasPacemaker() {
    return installed.stream().anyMatch(each -> each.startsWith("pacemaker"));
  }

  /// A block device.
  ///
  /// @param path the device path, such as `/dev/sdb1`
  /// @param bytes the size
  /// @param content the detected signature, such as `ext4`; empty if none was recognized
  /// @param mount the mount point; empty if not mounted
  /// @param partitioned whether the device has partitions
  public record Disk(
      String path,
      long bytes,
      Optional<String> content,
      Optional<String> mount,
      boolean partitioned) {
    private static final long SMALLEST_BYTES = 256L << 20;

    /// Whether DRBD could use the device, perhaps after erasing it.
    public boolean isUsable() {
      return mount.isEmpty() && !partitioned && bytes >= SMALLEST_BYTES;
    }

    /// Whether the device is usable, holds nothing recognizable, and is not made of memory or of
    /// DRBD.
    public boolean isSpare() {
      return isUsable() && content.isEmpty() && !path.matches("/dev/(z?ram|drbd)\\d+");
    }
  }

  /// A network interface.
  ///
  /// @param name the interface name, such as `eth0`
  /// @param address its first IPv4 or first IPv6 address
  /// @param prefix the network prefix length
  public record Interface(String name, String address, int prefix) {}
}
