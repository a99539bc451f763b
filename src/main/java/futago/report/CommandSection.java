package futago.report;

import futago.engine.ShownAction;
import futago.report.ReportBlock.Cell;
import futago.report.ReportBlock.Heading;
import futago.report.ReportBlock.Table;
import java.util.ArrayList;
import java.util.List;

/// The report section that lists every command recorded in the journals.
final class CommandSection {
  private CommandSection() {}

  static Section of(ReportSource source, ReportTexts texts) {
    var blocks = new ArrayList<ReportBlock>();
    for (PastRun run : source.history().runs().reversed()) {
      if (!run.commands().isEmpty()) {
        blocks.add(
            new Heading(
                texts.of("report.commands.run", texts.timeWithZone(run.start()), run.operation())));
        blocks.add(table(run, texts));
      }
    }
    return new Section(
        "commands",
        texts.of("report.commands"),
        texts.of(blocks.isEmpty() ? "report.commands.none" : "report.commands.lead"),
        true,
        blocks);
  }

  private static Table table(PastRun run, ReportTexts texts) {
    var rows = new ArrayList<List<Cell>>();
    for (PastCommand command : run.commands()) {
      rows.add(
          List.of(
              Cell.number(texts.time(command.at())),
              Cell.plain(command.node()),
              action(command.action(), texts),
              Cell.number(command.duration().map(texts::duration).orElse("–")),
              status(command, texts)));
    }
    return new Table(
        List.of(
            texts.of("report.start"),
            texts.of("report.node"),
            texts.of("report.commands.what"),
            texts.of("report.duration"),
            texts.of("report.commands.status")),
        rows,
        true);
  }

  private static Cell action(ShownAction action, ReportTexts texts) {
    return switch (action) {
      case ShownAction.Command command ->
          Cell.code(
              command.user().equals("root")
                  ? command.shown()
                  : texts.of("report.commands.as", command.user(), command.shown()));
      case ShownAction.Write write -> Cell.plain(texts.of("report.commands.write", write.path()));
      case ShownAction.Edit edit -> Cell.plain(texts.of("report.commands.edit", edit.path()));
      case ShownAction.Wait wait -> Cell.plain(texts.of("report.commands.wait", wait.what()));
      case ShownAction.Condition condition ->
          Cell.plain(texts.of("report.commands.condition", condition.condition()));
    };
  }

  /// Formats the exit status. For a condition, a nonzero status means "no" and is not a failure.
  private static Cell status(PastCommand command, ReportTexts texts) {
    if (command.status().isEmpty()) {
      return Cell.plain(texts.of("report.commands.broken"), Emphasis.WARNING);
    }
    int status = command.status().get();
    boolean answer = command.action() instanceof ShownAction.Condition;
    return Cell.number(
        Integer.toString(status), status == 0 || answer ? Emphasis.PLAIN : Emphasis.DANGER);
  }
}
