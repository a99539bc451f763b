package futago.operation.drill;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/// The summary of a series of drills.
///
/// @param planned the number of drills planned; the series stops after a drill that leaves the
///   cluster unhealthy
/// @param run the number of drills run
/// @param met the number that met their expectations
/// @param healthy the number that left the cluster healthy
/// @param lost the total of acknowledged rows that were lost
/// @param kinds a summary for each kind of drill, in order of first run
public record DrillSeries(
    int planned,
    int run,
    long met,
    @JsonProperty("whole") long healthy,
    long lost,
    List<Kind> kinds) {
  /// The summary for one kind of drill.
  ///
  /// @param drill the drill
  /// @param run the number of runs
  /// @param met the number of runs that met their expectations
  /// @param lost the total of acknowledged rows that were lost
  /// @param medianDowntimeMillis the median of the total downtime per run
  /// @param mostDowntimeMillis the maximum of the total downtime per run
  /// @param medianRedundancyMillis the median time until the cluster was fully redundant again;
  ///   empty if it never was
  public record Kind(
      Drill drill,
      int run,
      long met,
      long lost,
      long medianDowntimeMillis,
      long mostDowntimeMillis,
      Optional<Long> medianRedundancyMillis) {
    static Kind of(Drill drill, List<DrillResult> results) {
      long[] down = results.stream().mapToLong(DrillResult::downtimeMillis).sorted().toArray();
      long[] redundant =
          results.stream()
              .flatMap(result -> result.redundancyMillis().stream())
              .mapToLong(Long::longValue)
              .sorted()
              .toArray();
      return new Kind(
          drill,
          results.size(),
          results.stream().filter(DrillResult::met).count(),
          DrillSeries.lost(results),
          median(down),
          LongStream.of(down).max().orElse(0),
          redundant.length == 0 ? Optional.empty() : Optional.of(median(redundant)));
    }

    private static long median(long[] sorted) {
      int middle = sorted.length / 2;
      return sorted.length % 2 == 1
          ? sorted[middle]
          : Math.round((sorted[middle - 1] + sorted[middle]) / 2.0);
    }
  }

  public DrillSeries {
    kinds = List.copyOf(kinds);
  }

  /// Summarizes a series.
  ///
  /// @param planned the number of drills planned
  /// @param results the results of the drills that were run, in order
  public static DrillSeries of(int planned, List<DrillResult> results) {
    return new DrillSeries(
        planned,
        results.size(),
        results.stream().filter(DrillResult::met).count(),
        results.stream().filter(DrillResult::healthy).count(),
        lost(results),
        results.stream()
            .map(DrillResult::drill)
            .distinct()
            .map(drill ->
                Kind.of(drill, results.stream().filter(result -> result.drill() == drill).toList()))
            .toList());
  }

  private static long lost(List<DrillResult> results) {
    return results.stream()
        .flatMap(result -> result.rows().stream())
        .mapToLong(DrillResult.Rows::lost)
        .sum();
  }
}
