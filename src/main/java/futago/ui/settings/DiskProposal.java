package futago.ui.settings;

import futago.operation.build.HostReport;
import futago.operation.build.VolumeGroup;
import futago.spec.DiskSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Chooses a node's data disk: its only empty disk or, if it has none, a new logical volume.
record DiskProposal(ConnectModel model, int node) {
  /// A volume can grow later, but never shrink, and all of it must be copied before the first
  /// failover.
  private static final long LARGEST_GIB = 100;

  private static final long SMALLEST_GIB = 2;

  /// Returns the groups that have room for a volume, the one with the most free space first.
  static Stream<VolumeGroup> groups(HostReport report) {
    return report.volumeGroups().stream()
        .filter(group -> availableGiB(group) >= SMALLEST_GIB)
        .sorted(Comparator.comparingLong(VolumeGroup::freeBytes).reversed());
  }

  /// The other half stays free for the system's own volumes and for snapshots.
  private static long availableGiB(VolumeGroup group) {
    return (group.freeBytes() >> 30) / 2;
  }

  /// Returns the path to propose; empty if there is none, or if the user must choose.
  String path() {
    if (isCreated()) {
      return typed();
    }
    List<HostReport.Disk> spare =
        model.report(node).stream()
            .flatMap(report -> report.disks().stream())
            .filter(HostReport.Disk::isSpare)
            .toList();
    if (spare.isEmpty()) {
      return model.report(node).stream()
          .flatMap(DiskProposal::groups)
          .map(VolumeGroup::unusedPath)
          .findFirst()
          .orElse("");
    }
    return spare.size() == 1 ? spare.getFirst().path() : "";
  }

  /// Returns the size for the volume in the node's disk field; empty unless that is a new volume.
  /// DRBD uses the smaller side, so the size does not exceed what the peer will have.
  String sizeGiB() {
    if (isCreated()) {
      return model.value(FormField.volumeSize(node)).orElseThrow();
    }
    var peer = new DiskProposal(model, 1 - node);
    long limit =
        peer.existingDisk()
            .map(disk -> Math.ceilDiv(disk.bytes(), 1L << 30))
            .orElseGet(() ->
                Math.min(
                    LARGEST_GIB,
                    peer.groupOfNewVolume().map(DiskProposal::availableGiB).orElse(LARGEST_GIB)));
    return groupOfNewVolume()
        .map(group -> Long.toString(Math.max(1, Math.min(limit, availableGiB(group)))))
        .orElse("");
  }

  /// Whether a build has already created the volume that the form describes.
  private boolean isCreated() {
    return DiskSpec.Volume.isPath(typed())
        && model.value(FormField.volumeSize(node)).isPresent()
        && existingDisk().isPresent();
  }

  /// Returns the group in which the node's disk field names a volume that does not exist.
  Optional<VolumeGroup> groupOfNewVolume() {
    String path = typed();
    return model.report(node).stream()
        .flatMap(report -> report.volumeGroups().stream())
        .filter(group -> path.startsWith("/dev/" + group.name() + "/"))
        .filter(group -> !group.volumes().contains(path.substring(path.lastIndexOf('/') + 1)))
        .findFirst();
  }

  /// Returns the device that the node's disk field names.
  Optional<HostReport.Disk> existingDisk() {
    return model.report(node).stream()
        .flatMap(report -> report.disks().stream())
        .filter(disk -> disk.hasName(typed()))
        .findFirst();
  }

  private String typed() {
    return model.value(FormField.nodeDisk(node)).orElse("");
  }
}
