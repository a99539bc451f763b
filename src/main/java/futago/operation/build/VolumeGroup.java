package futago.operation.build;

import futago.command.Probe;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// An LVM volume group in which a logical volume can be created.
///
/// @param volumes the names of its logical volumes, active or not
public record VolumeGroup(String name, long freeBytes, Set<String> volumes) {
  /// Prints a row for each group, and one for each logical volume.
  static final Probe PROBE =
      Probe.unchecked(
          "volume-groups",
          """
          ! command -v lvm >/dev/null || for volume in '' ,lv_name; do
            timeout 15 lvm vgs --readonly --noheadings --units b --nosuffix \\
              --options "vg_name,vg_attr,vg_free$volume"
          done
          """);

  public VolumeGroup {
    volumes = Set.copyOf(volumes);
  }

  /// Leaves out groups that are read-only, exported, incomplete or shared.
  static List<VolumeGroup> parse(String table) {
    return table
        .lines()
        .map(String::strip)
        .filter(row -> row.matches("\\S+ +wz--.- +\\d{1,18}( +\\S+)?"))
        .map(row -> row.split(" +"))
        .collect(Collectors.groupingBy(cells -> cells[0], TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(rows ->
            new VolumeGroup(
                rows.getFirst()[0],
                Long.parseLong(rows.getFirst()[2]),
                rows.stream()
                    .flatMap(cells -> Stream.of(cells).skip(3))
                    .collect(Collectors.toSet())))
        .toList();
  }

  /// Returns the path for a new logical volume, whose name no volume has.
  public String unusedPath() {
    return Stream.iterate(1, number -> number + 1)
        .map(number -> number == 1 ? "pgsql" : "pgsql" + number)
        .filter(volume -> !volumes.contains(volume))
        .map(volume -> "/dev/" + name + "/" + volume)
        .findFirst()
        .orElseThrow();
  }
}
