package futago.report;

import futago.operation.drill.Drill;
import futago.operation.drill.DrillResult;
import futago.operation.drill.DrillText;
import futago.report.ReportBlock.Bar;
import futago.report.ReportBlock.Bars;
import futago.report.ReportBlock.Callout;
import futago.report.ReportBlock.Cell;
import futago.report.ReportBlock.Paragraph;
import futago.report.ReportBlock.Table;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The report section on drills: downtime, lost rows, and whether each drill met its expectations.
final class DrillSection {
  /// A chart with more bars is unreadable. The table lists all drills.
  private static final int CHARTED = 20;

  private DrillSection() {}

  static Section of(ReportSource source, ReportTexts texts) {
    List<DrillResult> drills = source.drills();
    var blocks = new ArrayList<ReportBlock>();
    if (drills.isEmpty()) {
      blocks.add(new Paragraph(texts.of("report.drills.none")));
    } else {
      blocks.add(new Paragraph(summary(drills, texts)));
      blocks.add(bars(drills, texts));
      blocks.add(table(drills, texts));
      drills.stream()
          .filter(drill -> !drill.met())
          .forEach(drill -> blocks.add(unmet(drill, texts)));
      drills.stream()
          .map(DrillResult::drill)
          .distinct()
          .flatMap(drill -> danger(drill, texts).stream())
          .forEach(blocks::add);
      if (drills.stream().anyMatch(DrillResult::simulated)) {
        blocks.add(new Paragraph(texts.of("report.drills.simulated")));
      }
    }
    return new Section("drills", texts.of("report.drills"), texts.of("report.drills.lead"), blocks);
  }

  /// Returns the drill with the longest downtime; empty if no drill had any.
  static Optional<DrillResult> worst(List<DrillResult> drills) {
    return drills.stream()
        .filter(drill -> drill.downtimeMillis() > 0)
        .max(Comparator.comparingLong(DrillResult::downtimeMillis));
  }

  private static String summary(List<DrillResult> drills, ReportTexts texts) {
    return texts.of(
        "report.drills.summary",
        drills.size(),
        drills.stream().filter(DrillResult::met).count(),
        rows(drills, true),
        rows(drills, false));
  }

  private static long rows(List<DrillResult> drills, boolean acknowledged) {
    return drills.stream()
        .flatMap(drill -> drill.rows().stream())
        .mapToLong(rows -> acknowledged ? rows.acknowledged() : rows.lost())
        .sum();
  }

  private static Bars bars(List<DrillResult> drills, ReportTexts texts) {
    return new Bars(
        drills.size() > CHARTED
            ? texts.of("report.drills.chart.latest", CHARTED)
            : texts.of("report.drills.chart"),
        drills.stream()
            .skip(Math.max(0, drills.size() - CHARTED))
            .map(drill ->
                new Bar(
                    name(drill, texts),
                    drill.downtimeMillis(),
                    downtime(drill, texts),
                    tone(drill)))
            .toList());
  }

  private static String name(DrillResult drill, ReportTexts texts) {
    return texts.of(
        "report.drills.name", texts.of(drill.drill().title()), texts.time(drill.started()));
  }

  private static String downtime(DrillResult drill, ReportTexts texts) {
    return texts.of("report.drills.millis", drill.downtimeMillis());
  }

  private static Emphasis tone(DrillResult drill) {
    boolean lost = drill.rows().filter(rows -> rows.lost() > 0).isPresent();
    return lost ? Emphasis.DANGER : drill.met() ? Emphasis.GOOD : Emphasis.WARNING;
  }

  private static Table table(List<DrillResult> drills, ReportTexts texts) {
    return new Table(
        List.of(
            texts.of("report.drills.drill"),
            texts.of("report.drills.when"),
            texts.of("report.drills.result"),
            texts.of("report.drills.down"),
            texts.of("report.drills.outages"),
            texts.of("report.drills.whole"),
            texts.of("report.drills.rows"),
            texts.of("report.drills.lost"),
            texts.of("report.drills.place")),
        drills.stream().map(drill -> row(drill, texts)).toList(),
        true);
  }

  private static List<Cell> row(DrillResult drill, ReportTexts texts) {
    return List.of(
        Cell.plain(texts.of(drill.drill().title())),
        Cell.number(texts.time(drill.started())),
        Cell.plain(
            texts.of(drill.met() ? "report.drills.met" : "report.drills.unmet"),
            drill.met() ? Emphasis.GOOD : Emphasis.WARNING),
        Cell.number(downtime(drill, texts)),
        Cell.number(Integer.toString(drill.outagesMillis().size())),
        Cell.number(
            drill
                .redundancyMillis()
                .map(millis -> texts.duration(Duration.ofMillis(millis)))
                .orElseGet(() -> texts.of("report.drills.never"))),
        Cell.number(drill.rows().map(rows -> "%,d".formatted(rows.acknowledged())).orElse("?")),
        Cell.number(
            drill.rows().map(rows -> "%,d".formatted(rows.lost())).orElse("?"),
            drill.rows().filter(rows -> rows.lost() == 0).isPresent()
                ? Emphasis.GOOD
                : Emphasis.DANGER),
        Cell.plain(texts.of(DrillText.place(drill))));
  }

  private static Callout unmet(DrillResult drill, ReportTexts texts) {
    return new Callout(
        tone(drill),
        texts.of("report.drills.unmet.title", name(drill, texts)),
        texts.sentences(drill.unmet()));
  }

  private static Optional<ReportBlock> danger(Drill drill, ReportTexts texts) {
    return drill
        .danger()
        .map(danger ->
            new Callout(
                Emphasis.WARNING,
                texts.of("report.drills.danger", texts.of(drill.title())),
                texts.of(danger)));
  }
}
