package futago.cluster.health;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DataDisk;
import futago.cluster.model.DrbdConnection;
import futago.cluster.model.DrbdDevice;
import futago.cluster.model.Finding;
import futago.cluster.model.NextStep;
import futago.cluster.model.NodeReport;
import futago.cluster.model.StaleData;
import futago.cluster.model.Topic;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Findings about the data disk: full, failed, or different on the two nodes.
public final class StorageFindings {
  private static final Set<DrbdConnection> REPLICATING =
      Set.of(DrbdConnection.CONNECTED, DrbdConnection.VERIFY_SOURCE, DrbdConnection.VERIFY_TARGET);

  private StorageFindings() {}

  /// Whether the data disk is known to be full.
  public static boolean isFull(ClusterStatus status) {
    return status.dataDisk().filter(DataDisk::isFull).isPresent();
  }

  /// All findings about the data disk, most severe first.
  public static List<Finding> of(ClusterStatus status) {
    return Stream.concat(ofFaults(status).stream(), ofRisks(status).stream()).toList();
  }

  /// Faults that cause other findings, and are therefore listed before them.
  static List<Finding> ofFaults(ClusterStatus status) {
    var findings = new ArrayList<Finding>();
    status
        .dataDisk()
        .filter(DataDisk::isFull)
        .map(disk ->
            Finding.of("storage.full", StorageMessages.size(disk.availableBytes()))
                .about(Topic.FULL_DISK)
                .withStep(NextStep.MAKE_ROOM))
        .ifPresent(findings::add);
    status.nodes().stream()
        .map(NodeReport::node)
        .filter(node -> !irreplaceable(status).equals(Optional.of(node)))
        .forEach(node -> failedDisk(node, status).ifPresent(findings::add));
    return findings;
  }

  /// The node with the only copy of the latest data. If its disk fails, the advice on stale data
  /// must come first, because that disk must not be replaced.
  private static Optional<String> irreplaceable(ClusterStatus status) {
    return status.oldData().flatMap(StaleData::newestOn);
  }

  /// Present if DRBD on that node has lost its disk.
  public static Optional<Finding> failedDisk(String node, ClusterStatus status) {
    return status
        .report(node)
        .flatMap(NodeReport::drbd)
        .filter(_ -> status.isManagedWithCorosync())
        .filter(DrbdDevice::hasLostDisk)
        .map(device ->
            Finding.of("storage.disk-failed", node, device.disk().toString(), status.drbdResource())
                .about(Topic.COPY, node));
  }

  /// Present while a reconnection of DRBD would overwrite differing blocks unchecked.
  public static Optional<Finding> unrepairedDifferences(ClusterStatus status) {
    return Optional.of(differingKib(status))
        .filter(kib -> kib > 0 && status.isManagedWithCorosync())
        .map(kib -> Finding.of("storage.differs", kib));
  }

  /// Findings that are listed after those about nodes and DRBD.
  static List<Finding> ofRisks(ClusterStatus status) {
    var findings = new ArrayList<Finding>();
    irreplaceable(status).flatMap(node -> failedDisk(node, status)).ifPresent(findings::add);
    long differing = differingKib(status);
    if (differing > 0) {
      findings.add(
          status.isManagedWithCorosync()
              ? Finding.of("storage.differs", differing)
              : Finding.of("storage.differs-unmanaged", differing, status.drbdResource()));
    }
    status
        .dataDisk()
        .filter(disk -> !disk.isFull())
        .filter(disk -> disk.reserve().equals(Optional.of(DataDisk.Reserve.RELEASED)))
        .map(disk -> Finding.of("storage.released", StorageMessages.size(disk.availableBytes())))
        .ifPresent(findings::add);
    return findings;
  }

  /// The upgrades and imports that have not reached their end. They must not count against the
  /// cluster's health, which the same command needs in order to continue.
  static List<Finding> ofInterruptions(DataDisk disk) {
    return disk.interruptions().stream()
        .map(each ->
            Finding.of(
                switch (each.kind()) {
                  case UPGRADE -> "upgrade.interrupted";
                  case ROLLBACK -> "upgrade.interrupted.rollback";
                  case SWITCHED -> "upgrade.interrupted.switched";
                  case IMPORT -> "import.unfinished";
                  case SOURCE_CLOSED -> "import.interrupted";
                },
                each.subject()))
        .toList();
  }

  /// DRBD counts blocks as out of sync between two connected, up-to-date disks as soon as a
  /// verification has found differences. The recorded result still counts when DRBD has forgotten
  /// them.
  public static long differingKib(ClusterStatus status) {
    return status.nodes().stream()
        .flatMap(report -> report.drbd().stream())
        .filter(device -> REPLICATING.contains(device.connection()) && device.isSameOnBoth())
        .map(DrbdDevice::outOfSyncKib)
        .filter(kib -> kib > 0)
        .max(Long::compare)
        .or(() ->
            status
                .dataDisk()
                .flatMap(DataDisk::verification)
                .map(DataDisk.Verification::differingKib))
        .orElse(0L);
  }
}
