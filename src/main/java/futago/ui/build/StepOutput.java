package futago.ui.build;

import futago.engine.RunEvent;
import futago.slide.OutputRules;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What one step has printed on one node, without the bookkeeping of the full log. Thread-safe.
final class StepOutput {
  private static final int LAST_LINES = 3;
  private static final int LAST_ACTIONS = 3;

  private final OutputRules rules;

  /// The actions that have printed something or written a file.
  private final List<Printout> actions = new ArrayList<>();

  private final Map<String, Printout> results = new LinkedHashMap<>();
  private Optional<Printout> running = Optional.empty();

  /// The last thing that Futago has said, such as why it waits or that the step is done.
  private Optional<PaneLine> remark = Optional.empty();

  private boolean isCurrent;

  StepOutput(OutputRules rules) {
    this.rules = rules;
  }

  /// The output of an earlier run stays until this one has an action.
  synchronized void beginRun() {
    isCurrent = false;
    running = Optional.empty();
    remark = Optional.empty();
  }

  synchronized void beginAction(Optional<PaneLine> command, boolean writesFile) {
    if (!isCurrent) {
      isCurrent = true;
      actions.clear();
      results.clear();
    }
    remark = Optional.empty();
    running = Optional.of(new Printout(command, rules::marks));
    if (writesFile) {
      actions.add(running.get());
    }
  }

  synchronized void print(String line, String style) {
    if (rules.folds(line)) {
      return;
    }
    Printout printout = running.orElseGet(() -> new Printout(Optional.empty(), rules::marks));
    running = Optional.of(printout);
    printout.add(line, style);
    if (!printout.isEmpty() && !actions.contains(printout)) {
      actions.add(printout);
    }
  }

  synchronized void endAction() {
    running = Optional.empty();
  }

  synchronized void remark(PaneLine line) {
    remark = Optional.of(line);
  }

  synchronized void add(RunEvent.Inspected result) {
    var printout =
        new Printout(Optional.of(PaneLine.of(PaneLine.COMMAND, result.command())), rules::marks);
    result.lines().stream()
        .filter(line -> !rules.folds(line))
        .forEach(line -> printout.add(line, PaneLine.OUT));
    results.put(result.command(), printout);
  }

  /// Returns the last lines that the step's actions have printed.
  synchronized List<String> text() {
    return actions.stream().flatMap(each -> each.text().stream()).toList();
  }

  /// Returns what the pane shows. Where a line matters, the other actions are left out.
  synchronized List<PaneLine> excerpt() {
    boolean hasResult = !results.isEmpty() || actions.stream().anyMatch(Printout::hasResult);
    var lines = new ArrayList<PaneLine>();
    for (int i = 0; i < actions.size(); i++) {
      Printout action = actions.get(i);
      boolean isRunning = running.equals(Optional.of(action));
      if (isRunning || (hasResult ? action.hasResult() : i >= actions.size() - LAST_ACTIONS)) {
        lines.addAll(action.excerpt(LAST_LINES));
      }
    }
    running.filter(each -> !actions.contains(each)).ifPresent(each -> lines.addAll(each.whole()));
    results.values().forEach(result -> lines.addAll(result.whole()));
    remark.filter(line -> !hasResult || !line.style().equals(PaneLine.GOOD)).ifPresent(lines::add);
    return lines;
  }
}
