package futago.report;

import futago.cluster.health.History;
import futago.cluster.health.Uptime;
import futago.report.ReportBlock.Bar;
import futago.report.ReportBlock.Bars;
import futago.report.ReportBlock.Cell;
import futago.report.ReportBlock.Paragraph;
import futago.report.ReportBlock.Table;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The report section that compares this cluster's outages with the availability table from the
/// talk (slide "高可用性構成とは？").
final class AvailabilitySection {
  private static final long SECONDS_A_YEAR = 365L * 24 * 3600;
  private static final int MOST_INCIDENTS = 50;

  /// A row of the talk's table. `lost` is the allowed downtime in parts per 100,000.
  private record Level(String percent, long lost, String key) {
    Duration allowed() {
      return Duration.ofSeconds(SECONDS_A_YEAR * lost / 100_000);
    }
  }

  private static final List<Level> CLASSES =
      List.of(
          new Level("90 %", 10_000, "report.availability.by-backup"),
          new Level("99 %", 1_000, "report.availability.by-spare"),
          new Level("99.9 %", 100, "report.availability.by-housing"),
          new Level("99.99 %", 10, "report.availability.by-standby"),
          new Level("99.999 %", 1, "report.availability.by-cluster"));

  /// A measured outage.
  ///
  /// @param what a description of the cause
  /// @param time the downtime
  private record Outage(String what, Duration time) {}

  private AvailabilitySection() {}

  static Section of(ReportSource source, ReportTexts texts) {
    List<Outage> outages = outages(source, texts);
    var blocks = new ArrayList<ReportBlock>();
    History history = source.recorded();
    if (history.isRecorded()) {
      List<String> measured =
          history.availability().stream().map(uptime -> texts.of(uptime.describe())).toList();
      blocks.add(
          new ReportBlock.Callout(
              Emphasis.PLAIN, texts.of("history.availability"), String.join(" · ", measured)));
    }
    if (!outages.isEmpty()) {
      blocks.add(bars(outages, texts));
    } else if (!history.isRecorded()) {
      blocks.add(new Paragraph(texts.of("report.availability.unmeasured")));
    }
    blocks.add(table(outages.stream().max(Comparator.comparing(Outage::time)), history, texts));
    blocks.add(new Paragraph(texts.of("report.availability.remark")));
    if (history.isRecorded()) {
      blocks.addAll(incidents(history, texts));
    }
    return new Section(
        "availability",
        texts.of("report.availability"),
        texts.of("report.availability.lead"),
        blocks);
  }

  /// Returns the worst downtime measured in a drill. Without one, returns the switchovers of the
  /// verify stage, whose duration is an upper bound on their downtime.
  private static List<Outage> outages(ReportSource source, ReportTexts texts) {
    return DrillSection.worst(source.drills())
        .map(drill ->
            List.of(
                new Outage(
                    texts.of(
                        "report.availability.drill",
                        texts.of(drill.drill().title()),
                        texts.time(drill.started())),
                    Duration.ofMillis(drill.downtimeMillis()))))
        .orElseGet(() -> moves(source, texts));
  }

  /// Whether this line of `move-group.sh` reports a completed move.
  static boolean reportsMove(String line) {
    return line.matches("\\S+ runs on \\S+");
  }

  private static List<Outage> moves(ReportSource source, ReportTexts texts) {
    return source.verified().stream()
        .flatMap(run -> run.commands().stream())
        .filter(command -> command.step().value().startsWith("verify.switch"))
        .filter(command -> command.output().stream().anyMatch(AvailabilitySection::reportsMove))
        .flatMap(command ->
            command.duration().stream()
                .map(time ->
                    new Outage(
                        texts.of("report.availability.switchover", texts.time(command.at())),
                        time)))
        .toList();
  }

  private static Bars bars(List<Outage> outages, ReportTexts texts) {
    return new Bars(
        texts.of("report.availability.outages"),
        outages.stream()
            .map(outage ->
                new Bar(
                    outage.what(),
                    outage.time().toMillis(),
                    texts.duration(outage.time()),
                    Emphasis.WARNING))
            .toList());
  }

  /// Lists the recorded incidents, newest first.
  private static List<ReportBlock> incidents(History history, ReportTexts texts) {
    var blocks =
        new ArrayList<ReportBlock>(List.of(new ReportBlock.Heading(texts.of("history.heading"))));
    List<List<Cell>> rows =
        history.incidents().reversed().stream()
            .limit(MOST_INCIDENTS)
            .map(incident ->
                List.of(
                    Cell.plain(texts.timeWithZone(incident.start())),
                    Cell.plain(texts.of(incident.describe()))))
            .toList();
    blocks.add(
        rows.isEmpty()
            ? new Paragraph(texts.of("history.none"))
            : new Table(
                List.of(texts.of("history.time"), texts.of("history.incident")), rows, true));
    if (rows.size() < history.incidents().size()) {
      blocks.add(
          new Paragraph(texts.of("history.earlier", history.incidents().size() - rows.size())));
    }
    return blocks;
  }

  private static Table table(Optional<Outage> longest, History history, ReportTexts texts) {
    var heads =
        new ArrayList<>(
            List.of(
                texts.of("report.availability.rate"),
                texts.of("report.availability.allowed"),
                texts.of("report.availability.how")));
    longest.ifPresent(
        outage -> heads.add(texts.of("report.availability.times", texts.duration(outage.time()))));
    history
        .availability()
        .forEach(uptime -> heads.add(texts.of("history.last-days", uptime.days())));
    var rows = new ArrayList<List<Cell>>();
    for (Level each : CLASSES) {
      var row =
          new ArrayList<>(
              List.of(
                  Cell.number(each.percent()),
                  Cell.number(texts.duration(each.allowed())),
                  Cell.plain(texts.of(each.key()))));
      longest.ifPresent(outage ->
          row.add(
              Cell.number(
                  "%,d"
                      .formatted(
                          each.allowed().toMillis() / Math.max(1, outage.time().toMillis())))));
      for (Uptime uptime : history.availability()) {
        row.add(
            Cell.plain(
                texts.of(
                    uptime.reaches(each.percent().replace(" %", ""))
                        ? "history.met"
                        : "history.missed")));
      }
      rows.add(row);
    }
    return new Table(heads, rows, false);
  }
}
