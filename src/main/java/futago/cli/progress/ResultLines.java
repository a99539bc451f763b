package futago.cli.progress;

import futago.engine.RunEvent;
import futago.slide.OutputRules;
import java.util.List;
import java.util.stream.Stream;

/// The lines with which the terminal shows a step's result, as the slides do.
record ResultLines(Style style) {
  private static final String INDENT = "       ";

  List<String> of(RunEvent.Inspected result) {
    OutputRules rules = OutputRules.of(result.step());
    return Stream.concat(
            Stream.of(prefix(result.node()) + result.command()),
            result.lines().stream()
                .map(line ->
                    prefix(result.node()) + "| " + (rules.marks(line) ? style.bold(line) : line)))
        .toList();
  }

  /// Returns nothing unless the line is one that matters.
  List<String> of(RunEvent.OutputLine output) {
    return OutputRules.of(output.step()).marks(output.line())
        ? List.of(prefix(output.node()) + "| " + style.bold(output.line()))
        : List.of();
  }

  private String prefix(String node) {
    return INDENT + style.bold(node + ":") + " ";
  }
}
