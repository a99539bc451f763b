package futago.operation.verify;

import futago.operation.action.StorageOutput;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The result of comparing the two disks.
///
/// @param kib the amount that DRBD has marked as out of sync
/// @param areas the areas that differed in this run; empty if the kernel log could not be read
record Comparison(long kib, Optional<List<Area>> areas) {
  /// A part of the disk, in sectors of 512 bytes.
  ///
  /// @param start its first sector
  /// @param sectors its length
  record Area(long start, long sectors) {}

  /// Parses the output of `futago-storage verify`; empty if it has no result.
  static Optional<Comparison> parse(StorageOutput output) {
    List<Area> areas =
        output.all("range", "\\d{1,15}\t\\d{1,15}").stream()
            .map(range -> new Area(Long.parseLong(range.get(0)), Long.parseLong(range.get(1))))
            .toList();
    boolean located = !output.lines().contains("ranges-unknown");
    return output
        .first("verified", "\\d+\t\\d{1,18}")
        .map(result ->
            new Comparison(
                Long.parseLong(result.get(1)), located ? Optional.of(areas) : Optional.empty()));
  }

  /// The amount that can be saved before a repair. DRBD does not always log every area.
  long locatedKib() {
    return areas.orElse(List.of()).stream().mapToLong(Area::sectors).sum() / 2;
  }

  /// Lists the areas as input for `futago-storage save-blocks`.
  String areaList() {
    return areas.orElse(List.of()).stream()
        .map(area -> area.start() + " " + area.sectors() + "\n")
        .collect(Collectors.joining());
  }
}
