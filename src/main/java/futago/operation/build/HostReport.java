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
/// @param container the kind of container, such as `lxc`, if the host is one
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
    boolean virtual,
    Optional<String> container,
    List<VolumeGroup> volumeGroups,
    ExpiringAddresses expiring) {
  public HostReport {
    disks = List.copyOf(disks);
    interfaces = List.copyOf(interfaces);
    installed = List.copyOf(installed);
    volumeGroups = List.copyOf(volumeGroups);
  }

  /// Describes a machine with static addresses and without LVM.
  public HostReport(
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
    this(
        node,
        hostName,
        system,
        platform,
        root,
        memoryMib,
        disks,
        interfaces,
        clockAhead,
        installed,
        virtual,
        Optional.empty(),
        List.of(),
        ExpiringAddresses.NONE);
  }

  /// Whether a cluster node can run on the host.
  public boolean canBeNode() {
    return supported() && container.isEmpty();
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
  /// @param usedBy a device that is stacked on it, or else its signature if that makes it a part of
  ///   a volume group, array, pool or encrypted device
  public record Disk(
      String path,
      long bytes,
      Optional<String> content,
      Optional<String> mount,
      boolean partitioned,
      Optional<String> usedBy) {
    private static final long SMALLEST_BYTES = 256L << 20;

    /// Describes a device that nothing is stacked on.
    public Disk(
        String path,
        long bytes,
        Optional<String> content,
        Optional<String> mount,
        boolean partitioned) {
      this(path, bytes, content, mount, partitioned, Optional.empty());
    }

    /// Whether a path means this device. A logical volume is also known as `/dev/GROUP/NAME`.
    public boolean hasName(String name) {
      return path.equals(name)
          || path.equals(name.replace("-", "--").replaceFirst("^/dev/(.+)/", "/dev/mapper/$1-"));
    }

    /// Whether DRBD could use the device, perhaps after erasing it.
    public boolean isUsable() {
      return mount.isEmpty() && !partitioned && usedBy.isEmpty() && bytes >= SMALLEST_BYTES;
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
