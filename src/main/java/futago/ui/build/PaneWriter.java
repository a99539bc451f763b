package futago.ui.build;

import futago.engine.RunEvent;
import futago.engine.ShownAction;
import futago.engine.StepFailure;
import futago.engine.StepId;
import futago.engine.StepState;
import futago.remote.OutputListener;
import futago.text.Message;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Converts run events to the lines of each node's full log and of each step's output. Runs on the
/// emitting thread, so that a flood of output never reaches the JavaFX thread.
final class PaneWriter {
  private final Map<String, NodePaneModel> panes;
  private final Map<String, StepId> headings = new HashMap<>();
  private final Map<String, Map<Integer, ShownAction>> actions = new HashMap<>();
  private final StepOutputs outputs = new StepOutputs();
  private volatile boolean quiet;

  PaneWriter(Map<String, NodePaneModel> panes) {
    this.panes = panes;
  }

  StepOutputs outputs() {
    return outputs;
  }

  /// Suspends or resumes writing.
  void quiet(boolean wanted) {
    quiet = wanted;
  }

  void write(RunEvent event) {
    if (quiet) {
      return;
    }
    switch (event) {
      case RunEvent.RunStarted _, RunEvent.RunFinished _ -> {
        headings.clear();
        actions.clear();
      }
      case RunEvent.Started started -> heading(started.node(), started.step());
      case RunEvent.Checked checked -> checked(checked);
      case RunEvent.ActionStarted started -> started(started);
      case RunEvent.OutputLine line -> {
        String style = line.stream() == OutputListener.Stream.OUT ? PaneLine.OUT : PaneLine.ERROR;
        outputs.at(line.step(), line.node()).print(line.line(), style);
        log(line.node(), PaneLine.of(style, line.line()));
      }
      case RunEvent.OutputOmitted omitted -> log(omitted.node(), PaneLine.omitted(omitted.lines()));
      case RunEvent.ActionFinished finished -> finished(finished);
      case RunEvent.Verified verified -> verified(verified);
      case RunEvent.Inspected result -> {
        outputs.at(result.step(), result.node()).add(result);
        log(result.node(), PaneLine.of(PaneLine.COMMAND, result.command()));
        result.lines().forEach(line -> log(result.node(), PaneLine.of(PaneLine.OUT, line)));
      }
      case RunEvent.Failed(_, StepFailure failure) ->
          remark(failure.step(), failure.node(), PaneLine.BAD, "✗ ", failure.what());
      case RunEvent.Delayed delayed ->
          remark(delayed.step(), delayed.node(), PaneLine.FAINT, "… ", delayed.why());
      case RunEvent.Noticed noticed ->
          remark(noticed.step(), noticed.node(), PaneLine.FAINT, "", noticed.what());
      case RunEvent.Progressed _, RunEvent.Finished _ -> {}
    }
  }

  private void heading(String node, StepId step) {
    if (!step.equals(headings.put(node, step))) {
      actions.remove(node);
      outputs.at(step, node).beginRun();
      log(node, new PaneLine("line-heading", text -> "── " + text.titles().apply(step)));
    }
  }

  private void checked(RunEvent.Checked checked) {
    StepId step = checked.step();
    String node = checked.node();
    switch (checked.state()) {
      case StepState.Satisfied(Optional<Message> found) ->
          remark(step, node, PaneLine.GOOD, "✓ ", found.orElse(Message.of("ui.pane.already-done")));
      case StepState.Missing missing -> remark(step, node, PaneLine.FAINT, "· ", missing.why());
      case StepState.Conflict conflict -> remark(step, node, PaneLine.BAD, "✗ ", conflict.found());
    }
  }

  private void started(RunEvent.ActionStarted started) {
    ShownAction action = started.action();
    actions.computeIfAbsent(started.node(), _ -> new HashMap<>()).put(started.index(), action);
    var line = new PaneLine(PaneLine.COMMAND, text -> text.runs().action(action));
    outputs
        .at(started.step(), started.node())
        .beginAction(
            Optional.of(line).filter(_ -> !isScript(action)),
            action instanceof ShownAction.Write || action instanceof ShownAction.Edit);
    log(started.node(), line);
  }

  /// The slide has the readable part of a script.
  private static boolean isScript(ShownAction action) {
    return action instanceof ShownAction.Command command
        && command.shown().matches("(?s)((ba)?sh -c|env) .*");
  }

  private void finished(RunEvent.ActionFinished finished) {
    outputs.at(finished.step(), finished.node()).endAction();
    ShownAction action = actions.getOrDefault(finished.node(), Map.of()).get(finished.index());
    if (action != null) {
      // A false condition is not a failure.
      boolean good = finished.status() == 0 || action instanceof ShownAction.Condition;
      log(
          finished.node(),
          new PaneLine(
              good ? PaneLine.GOOD : PaneLine.BAD,
              text -> (good ? "✓ " : "✗ ") + text.runs().result(action, finished)));
    }
  }

  private void verified(RunEvent.Verified verified) {
    outputs
        .at(verified.step(), verified.node())
        .remark(new PaneLine(PaneLine.GOOD, text -> "✓ " + text.format("ui.pane.done")));
    Duration took = verified.duration();
    log(
        verified.node(),
        new PaneLine(
            PaneLine.GOOD,
            text -> "✓ " + text.format("ui.pane.verified", text.language().format(took))));
  }

  private void remark(StepId step, String node, String style, String sign, Message what) {
    var line = new PaneLine(style, text -> sign + text.format(what));
    outputs.at(step, node).remark(line);
    log(node, line);
  }

  private void log(String node, PaneLine line) {
    NodePaneModel pane = panes.get(node);
    if (pane != null) {
      pane.lines().add(line);
    }
  }
}
