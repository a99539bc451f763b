package futago.report;

import futago.engine.StepId;
import futago.report.ReportBlock.Cell;
import futago.report.ReportBlock.Heading;
import futago.report.ReportBlock.Paragraph;
import futago.report.ReportBlock.Table;
import futago.text.Message;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/// The report section with the proof of each import: what was compared, and found equal.
final class ImportSection {
  static final StepId PROOF = StepId.of("importing.proof");

  private static final String TABLE = "import.result.table";

  private ImportSection() {}

  static Optional<Section> of(ReportSource source, ReportTexts texts) {
    var blocks = new ArrayList<ReportBlock>();
    // A run that finishes an interrupted import prints the same proof again.
    var shown = new HashSet<List<Message>>();
    for (PastRun run : source.history().runs()) {
      if (!run.proof().isEmpty() && shown.add(run.proof())) {
        blocks.add(new Heading(texts.of("report.imports.run", texts.timeWithZone(run.start()))));
        run.proof().stream()
            .filter(line -> !line.key().equals(TABLE))
            .forEach(line -> blocks.add(new Paragraph(texts.of(line))));
        blocks.add(tables(run, texts));
      }
    }
    return blocks.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Section(
                "imports", texts.of("report.imports"), texts.of("report.imports.lead"), blocks));
  }

  private static Table tables(PastRun run, ReportTexts texts) {
    List<List<Cell>> rows =
        run.proof().stream()
            .filter(line -> line.key().equals(TABLE))
            .map(line -> line.arguments().stream().map(Object::toString).toList())
            .map(values ->
                List.of(
                    Cell.code(values.get(0)),
                    Cell.code(values.get(1)),
                    Cell.number(values.get(2)),
                    Cell.code(values.get(3))))
            .toList();
    return new Table(
        List.of(
            texts.of("report.imports.database"),
            texts.of("report.imports.table"),
            texts.of("report.imports.rows"),
            texts.of("report.imports.hash")),
        rows,
        true);
  }
}
