package futago.slide;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Aligns cells in columns for a terminal.
public final class TerminalTable {
  private static final String GAP = "  ";

  private TerminalTable() {}

  /// Returns the headings and the rows.
  ///
  /// @param isNumeric whether the column with an index is aligned to the right
  public static List<String> lines(
      List<String> heads, List<List<String>> rows, IntPredicate isNumeric) {
    List<List<String>> all = Stream.concat(Stream.of(heads), rows.stream()).toList();
    int[] widths =
        IntStream.range(0, heads.size())
            .map(column ->
                all.stream().mapToInt(row -> TerminalLines.width(row.get(column))).max().orElse(0))
            .toArray();
    return all.stream().map(row -> line(row, widths, isNumeric)).toList();
  }

  private static String line(List<String> cells, int[] widths, IntPredicate isNumeric) {
    var line = new StringBuilder();
    for (int column = 0; column < cells.size(); column++) {
      String cell = cells.get(column);
      String blank = " ".repeat(widths[column] - TerminalLines.width(cell));
      line.append(column == 0 ? "" : GAP)
          .append(isNumeric.test(column) ? blank + cell : cell + blank);
    }
    return line.toString().stripTrailing();
  }
}
