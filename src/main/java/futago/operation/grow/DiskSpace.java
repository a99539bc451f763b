package futago.operation.grow;

import futago.cluster.health.StorageMessages;
import futago.command.Run;
import futago.command.Template;
import futago.operation.ClusterContext;
import futago.operation.NodeSurvey;
import futago.platform.DiskProgram;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import futago.spec.DiskSpec;
import futago.text.Message;
import java.util.List;
import java.util.Map;

/// The data disks of both nodes, in the spec's order, and the space that is not used yet.
public record DiskSpace(List<NodeDisk> nodes) {
  /// Smaller differences come from rounding.
  private static final long SMALLEST_GROWTH = 16L << 20;

  /// DRBD's bitmap takes 1/32768 of the disk for each peer that it has room for, by default at most
  /// seven.
  private static final long METADATA_DIVISOR = 4096;

  public DiskSpace {
    nodes = List.copyOf(nodes);
  }

  /// Rescans the disks of both nodes and reads their sizes.
  public static DiskSpace read(ClusterContext cluster)
      throws RemoteException, InterruptedException {
    ClusterSpec spec = cluster.spec();
    return new DiskSpace(
        NodeSurvey.run(cluster, node -> survey(spec, spec.diskOf(node)), "growth.survey-failed")
            .entrySet()
            .stream()
            .map(output ->
                NodeDisk.parse(
                    output.getKey().name(), spec.diskOf(output.getKey()), output.getValue()))
            .toList());
  }

  private static Run survey(ClusterSpec spec, DiskSpec disk) {
    String volumeBytes = disk instanceof DiskSpec.Volume volume ? " " + volume.bytes() : "";
    return Run.script(
        DiskProgram.locate(disk.backing())
            + "set -- \"$disk\" \"$@\"%s\n".formatted(volumeBytes)
            + Template.render("grow/survey.sh", Map.of()),
        spec.drbd().device(),
        disk instanceof DiskSpec.Image image ? image.image() : "");
  }

  /// Returns the current size of the DRBD device.
  public long drbdBytes() {
    return nodes.stream().mapToLong(NodeDisk::drbd).max().orElseThrow();
  }

  /// Returns roughly how much DRBD can grow. It uses the smaller of the two disks.
  public long addedBytes() {
    return nodes.stream().mapToLong(this::addedBytes).min().orElseThrow();
  }

  /// Returns roughly how much of a node's disk DRBD does not use.
  long addedBytes(NodeDisk disk) {
    long unused = disk.target() - drbdBytes();
    return drbdBytes() > 0 && unused > SMALLEST_GROWTH + disk.target() / METADATA_DIVISOR
        ? unused
        : 0;
  }

  /// Whether the file system is known to be smaller than the DRBD device.
  public boolean fileSystemCanGrow() {
    return nodes.stream()
        .flatMap(disk -> disk.fileSystem().stream())
        .anyMatch(size -> drbdBytes() - size > SMALLEST_GROWTH);
  }

  /// Returns one sentence on how far the data disk can grow now.
  public Message summary() {
    Message size = StorageMessages.size(drbdBytes() + addedBytes());
    if (addedBytes() > 0) {
      return Message.of("growth.summary.drbd", StorageMessages.size(drbdBytes()), size);
    }
    return Message.of(
        fileSystemCanGrow() ? "growth.summary.file-system" : "growth.summary.none", size);
  }
}
