package futago.cli.drill;

import futago.cli.context.Cli;
import futago.operation.drill.DrillResult;
import futago.operation.drill.DrillSeries;
import futago.slide.TerminalTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Formats a drill series as two terminal tables, one row per run and one row per kind of drill.
/// Downtimes are in milliseconds, and times until full redundancy are in seconds.
record DrillTable(Cli cli) {

  private static final List<String> DRILLS =
      List.of(
          "cli.drill.table.drill",
          "cli.drill.table.from",
          "cli.drill.table.down",
          "cli.drill.table.outages",
          "cli.drill.table.longest",
          "cli.drill.table.whole-after",
          "cli.drill.table.lost",
          "cli.drill.table.whole",
          "cli.drill.table.met");

  private static final List<String> KINDS =
      List.of(
          "cli.drill.table.drill",
          "cli.drill.table.runs",
          "cli.drill.table.median",
          "cli.drill.table.most",
          "cli.drill.table.median-whole",
          "cli.drill.table.lost",
          "cli.drill.table.met");

  List<String> lines(DrillSeries series, List<DrillResult> results) {
    var lines = new ArrayList<String>();
    lines.addAll(table(DRILLS, results.stream().map(this::row).toList()));
    lines.add("");
    lines.addAll(table(KINDS, series.kinds().stream().map(this::row).toList()));
    lines.add("");
    lines.add(
        cli.text(
            "cli.drill.summary",
            Integer.toString(series.run()),
            Integer.toString(series.planned()),
            Long.toString(series.met()),
            Long.toString(series.lost()),
            Long.toString(series.healthy())));
    return lines;
  }

  private List<String> row(DrillResult result) {
    return List.of(
        result.drill().id(),
        result.ranOn(),
        Long.toString(result.downtimeMillis()),
        Integer.toString(result.outagesMillis().size()),
        Long.toString(result.longestMillis()),
        seconds(result.redundancyMillis()),
        result.rows().map(rows -> Long.toString(rows.lost())).orElse("?"),
        yesOrNo(result.healthy()),
        yesOrNo(result.met()));
  }

  private List<String> row(DrillSeries.Kind kind) {
    return List.of(
        kind.drill().id(),
        Integer.toString(kind.run()),
        Long.toString(kind.medianDowntimeMillis()),
        Long.toString(kind.mostDowntimeMillis()),
        seconds(kind.medianRedundancyMillis()),
        Long.toString(kind.lost()),
        kind.met() + "/" + kind.run());
  }

  private static String seconds(Optional<Long> millis) {
    return millis.map(each -> "%.1f".formatted(each / 1000.0)).orElse("-");
  }

  private String yesOrNo(boolean yes) {
    return cli.text(yes ? "cli.drill.table.yes" : "cli.drill.table.no");
  }

  private List<String> table(List<String> columns, List<List<String>> rows) {
    List<String> heads = columns.stream().map(column -> cli.text(column)).toList();
    return TerminalTable.lines(heads, rows, column -> column > 0);
  }
}
