package futago.endtoend;

import java.util.ArrayList;
import java.util.List;

/// The results of repeated runs of a benchmark.
final class Samples {
  private final List<Double> values = new ArrayList<>();

  void add(double value) {
    values.add(value);
  }

  /// Formats the median, followed by the minimum and the maximum.
  @Override
  public String toString() {
    List<Double> sorted = values.stream().sorted().toList();
    return "%.1f (%.1f to %.1f)"
        .formatted(sorted.get(sorted.size() / 2), sorted.getFirst(), sorted.getLast());
  }
}
