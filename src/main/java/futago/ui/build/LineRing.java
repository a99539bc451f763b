package futago.ui.build;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;

/// A thread-safe ring buffer of output lines. Lines are numbered from 0 and keep their number when
/// older ones are dropped.
final class LineRing {
  private final PaneLine[] lines;
  private long end;

  /// @param capacity how many lines are kept
  LineRing(int capacity) {
    this.lines = new PaneLine[capacity];
  }

  /// Adds a line, dropping the oldest if the buffer is full.
  synchronized void add(PaneLine line) {
    lines[(int) (end % lines.length)] = line;
    end++;
  }

  /// The number of the oldest retained line.
  synchronized long first() {
    return Math.max(0, end - lines.length);
  }

  /// The number after the last line, which is the total number of lines added.
  synchronized long end() {
    return end;
  }

  /// Returns the retained lines in the given range.
  synchronized List<PaneLine> slice(long from, int count) {
    long begin = Math.max(from, first());
    long until = Math.min(end, from + count);
    var slice = new ArrayList<PaneLine>();
    for (long number = begin; number < until; number++) {
      slice.add(lines[(int) (number % lines.length)]);
    }
    return slice;
  }

  /// Finds the next matching line in either direction, wrapping around. The starting line is
  /// checked last.
  synchronized OptionalLong find(long from, boolean forward, Predicate<PaneLine> matches) {
    long first = first();
    long count = end - first;
    for (long i = 1; i <= count; i++) {
      long number = first + Math.floorMod(from - first + (forward ? i : -i), count);
      if (matches.test(lines[(int) (number % lines.length)])) {
        return OptionalLong.of(number);
      }
    }
    return OptionalLong.empty();
  }
}
