package futago.operation.build;

import futago.command.Facts;
import futago.command.Probe;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads a host's block devices, and what uses each of them, from `lsblk`.
final class BlockDevices {
  private static final Probe CONTENTS =
      Probe.unchecked("disks", "lsblk -b -n -r -o NAME,TYPE,SIZE,MOUNTPOINT,FSTYPE");

  /// A probe of its own, because the `lsblk` of CentOS 6 lacks these columns.
  private static final Probe RELATIONS =
      Probe.unchecked("disk-relations", "lsblk -n -r -o NAME,PKNAME,KNAME,UUID");

  static final List<Probe> PROBES = List.of(CONTENTS, RELATIONS);

  /// The signatures of devices that are a part of something else. ZFS stacks no device on its
  /// disks, and neither does a volume group on a disk that it does not use yet.
  private static final String MEMBER =
      ".*_member|crypto_LUKS|bcache|ceph_bluestore|jbd|xfs_external_log|stratis";

  private record Row(String name, String type, String size, String mount, String content) {}

  private record Relation(String name, String parent, String kernelName, String uuid) {}

  private final List<Row> rows;
  private final List<Relation> relations;

  private BlockDevices(Facts facts) {
    rows =
        table(facts, CONTENTS)
            .map(cells -> new Row(cells[0], cells[1], cells[2], cells[3], cells[4]))
            .distinct()
            .toList();
    relations =
        table(facts, RELATIONS)
            .map(cells -> new Relation(cells[0], cells[1], cells[2], cells[3]))
            .toList();
  }

  static List<HostReport.Disk> of(Facts facts) {
    var devices = new BlockDevices(facts);
    return devices.rows.stream()
        .filter(row -> row.type().matches("disk|part|lvm|mpath|raid\\d+"))
        .filter(row -> row.size().matches("\\d{1,18}"))
        .map(devices::describe)
        .toList();
  }

  /// Pads the rows, because empty cells at the end of the output are lost.
  private static Stream<String[]> table(Facts facts, Probe probe) {
    return facts.of(probe).output().lines().map(row -> (row + "    ").split(" ", -1));
  }

  private HostReport.Disk describe(Row row) {
    boolean isMapped = row.type().equals("lvm") || kernelName(row).startsWith("dm-");
    return new HostReport.Disk(
        (isMapped ? "/dev/mapper/" : "/dev/") + row.name(),
        Long.parseLong(row.size()),
        text(row.content()),
        text(row.mount()).or(() -> mountOfSameFileSystem(row)),
        rows.stream().anyMatch(other -> isPartitionOf(row, other)),
        children(row)
            .filter(child -> !child.type().equals("part"))
            .map(Row::name)
            .findFirst()
            .or(() -> text(row.content()).filter(content -> content.matches(MEMBER))));
  }

  private boolean isPartitionOf(Row disk, Row other) {
    String separator = disk.name().matches(".*\\d") ? "p" : "";
    return other.type().equals("part")
        && !disk.type().equals("part")
        && (other.name().replaceFirst("\\d+$", "").equals(disk.name() + separator)
            || children(disk).anyMatch(other::equals));
  }

  private Stream<Row> children(Row row) {
    String parent = kernelName(row);
    return relations.stream().filter(each -> each.parent().equals(parent)).flatMap(this::rowsOf);
  }

  /// Only one device of a Btrfs file system shows the mount point.
  private Optional<String> mountOfSameFileSystem(Row row) {
    return relationOf(row).stream()
        .filter(own -> row.content().equals("btrfs") && !own.uuid().isEmpty())
        .flatMap(own -> relations.stream().filter(each -> each.uuid().equals(own.uuid())))
        .flatMap(this::rowsOf)
        .flatMap(each -> text(each.mount()).stream())
        .findFirst();
  }

  private String kernelName(Row row) {
    return relationOf(row).map(Relation::kernelName).orElse(row.name());
  }

  private Optional<Relation> relationOf(Row row) {
    return relations.stream().filter(each -> each.name().equals(row.name())).findFirst();
  }

  private Stream<Row> rowsOf(Relation relation) {
    return rows.stream().filter(row -> row.name().equals(relation.name()));
  }

  private static Optional<String> text(String cell) {
    return Optional.of(cell.replace("\\x20", " ")).filter(text -> !text.isEmpty());
  }
}
