package futago.report;

import futago.engine.Refusal;
import futago.engine.RunOutcome;
import futago.engine.StepFailure;
import futago.engine.StepId;
import futago.engine.StepOutcome;
import futago.report.ReportBlock.Bar;
import futago.report.ReportBlock.Bars;
import futago.report.ReportBlock.Callout;
import futago.report.ReportBlock.Cell;
import futago.report.ReportBlock.Paragraph;
import futago.report.ReportBlock.Table;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The report section on the runs that built and operated the cluster, with the time that the
/// longest one spent in each stage.
final class RunSection {
  private RunSection() {}

  static Section of(ReportSource source, ReportTexts texts) {
    List<PastRun> runs = source.history().runs();
    var blocks = new ArrayList<ReportBlock>();
    if (runs.isEmpty()) {
      blocks.add(new Paragraph(texts.of("report.runs.none")));
    } else {
      blocks.add(table(runs, texts));
      longest(runs).ifPresent(run -> blocks.add(times(run, texts)));
      runs.getLast().failures().forEach(failure -> blocks.add(failure(failure, texts)));
    }
    source
        .history()
        .unreadable()
        .forEach(name ->
            blocks.add(
                new Callout(
                    Emphasis.WARNING,
                    texts.of("report.runs.unreadable", name),
                    texts.of("report.runs.unreadable.text"))));
    return new Section("runs", texts.of("report.runs"), texts.of("report.runs.lead"), blocks);
  }

  /// Describes the outcome of a run in one sentence.
  static String describeOutcome(PastRun run, ReportTexts texts) {
    return run.outcome()
        .map(outcome -> describeOutcome(outcome, texts))
        .orElse(texts.of("report.runs.broken"));
  }

  private static String describeOutcome(RunOutcome outcome, ReportTexts texts) {
    return switch (outcome) {
      case RunOutcome.Done done ->
          texts.of(
              "report.runs.done",
              done.summary().applied(),
              done.summary().satisfied(),
              done.summary().changes());
      case RunOutcome.Failed failed ->
          texts.of("report.runs.failed", step(failed.failures().getFirst().step(), texts));
      case RunOutcome.Refused refused -> describeOutcome(refused.refusals().getFirst(), texts);
      case RunOutcome.Cancelled cancelled ->
          texts.of("report.runs.cancelled", step(cancelled.next(), texts));
    };
  }

  /// Describes a refusal. A conflict that no confirmation token can override has no subject, so the
  /// step is named instead.
  private static String describeOutcome(Refusal refusal, ReportTexts texts) {
    String subject = refusal.conflict().subject();
    return subject.isEmpty()
        ? texts.of("report.runs.refused-at", step(refusal.step(), texts))
        : texts.of("report.runs.refused", subject);
  }

  /// Returns a step's title, or its id if this version does not know the step.
  static String step(StepId id, ReportTexts texts) {
    return texts.orElse(id.title(), id.value());
  }

  private static Table table(List<PastRun> runs, ReportTexts texts) {
    var rows = new ArrayList<List<Cell>>();
    for (PastRun run : runs) {
      rows.add(
          List.of(
              Cell.number(texts.time(run.start())),
              Cell.code(run.operation()),
              Cell.number(texts.duration(run.duration())),
              Cell.plain(describeOutcome(run, texts), tone(run)),
              Cell.number(Integer.toString(run.commands().size())),
              Cell.code(run.journal())));
    }
    return new Table(
        List.of(
            texts.of("report.start"),
            texts.of("report.runs.operation"),
            texts.of("report.duration"),
            texts.of("report.runs.ending"),
            texts.of("report.runs.actions"),
            texts.of("report.runs.journal")),
        rows,
        false);
  }

  private static Emphasis tone(PastRun run) {
    return run.outcome()
        .map(outcome ->
            switch (outcome) {
              case RunOutcome.Done _ -> Emphasis.GOOD;
              case RunOutcome.Failed _ -> Emphasis.DANGER;
              case RunOutcome.Refused _, RunOutcome.Cancelled _ -> Emphasis.WARNING;
            })
        .orElse(Emphasis.WARNING);
  }

  private static Optional<PastRun> longest(List<PastRun> runs) {
    return runs.stream()
        .filter(run -> run.count(StepOutcome.APPLIED) > 0)
        .max(Comparator.comparing(PastRun::duration));
  }

  private static Bars times(PastRun run, ReportTexts texts) {
    Map<String, Duration> stages = new LinkedHashMap<>();
    run.steps().forEach(step -> stages.merge(step.id().stage(), step.duration(), Duration::plus));
    List<Bar> bars =
        stages.entrySet().stream()
            .map(stage ->
                new Bar(
                    texts.orElse("stage." + stage.getKey() + ".title", stage.getKey()),
                    stage.getValue().toMillis(),
                    texts.duration(stage.getValue()),
                    Emphasis.ACTIVE))
            .toList();
    return new Bars(texts.of("report.runs.times", texts.time(run.start())), bars);
  }

  private static Callout failure(StepFailure failure, ReportTexts texts) {
    return new Callout(
        Emphasis.DANGER,
        texts.of(
            "report.runs.failure",
            step(failure.step(), texts),
            failure.node(),
            texts.of(failure.what())),
        texts.of(failure.remedy()) + (failure.error().isBlank() ? "" : "\n" + failure.error()));
  }
}
