package futago.report;

import futago.engine.StepOutcome;
import futago.report.ReportBlock.Cell;
import futago.report.ReportBlock.Code;
import futago.report.ReportBlock.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The report section on the verify stage: the tests that ran on the finished cluster, and their
/// output.
final class VerifySection {
  private VerifySection() {}

  static Optional<Section> of(ReportSource source, ReportTexts texts) {
    return source.verified().map(run -> of(run, texts));
  }

  private static Section of(PastRun run, ReportTexts texts) {
    var rows = new ArrayList<List<Cell>>();
    for (PastStep step : run.steps()) {
      if (PastRun.isVerify(step)) {
        boolean well =
            step.outcome() == StepOutcome.APPLIED || step.outcome() == StepOutcome.SATISFIED;
        rows.add(
            List.of(
                Cell.plain(RunSection.step(step.id(), texts)),
                Cell.plain(texts.orElse("step." + step.id() + ".why", "")),
                Cell.plain(
                    texts.of(well ? "report.verify.well" : "report.verify.not-well"),
                    well ? Emphasis.GOOD : Emphasis.DANGER),
                Cell.number(texts.duration(step.duration()))));
      }
    }
    var blocks = new ArrayList<ReportBlock>();
    blocks.add(
        new Table(
            List.of(
                texts.of("report.verify.what"),
                texts.of("report.verify.why"),
                texts.of("report.verify.result"),
                texts.of("report.duration")),
            rows,
            false));
    String evidence = evidence(run);
    if (!evidence.isBlank()) {
      blocks.add(new Code(Optional.of(texts.of("report.verify.evidence")), evidence));
    }
    return new Section(
        "verify",
        texts.of("report.verify"),
        texts.of("report.verify.lead", texts.timeWithZone(run.last())),
        blocks);
  }

  /// Returns the output of the tests, each line prefixed with its node.
  private static String evidence(PastRun run) {
    var lines = new ArrayList<String>();
    for (PastCommand command : run.commands()) {
      command.output().forEach(line -> lines.add(command.node() + ": " + line));
    }
    return String.join("\n", lines);
  }
}
