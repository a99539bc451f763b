package futago.ui.build;

import futago.engine.RunEvent;
import futago.engine.ShownAction;
import futago.engine.StepId;
import futago.engine.StepState;
import futago.remote.OutputListener;
import futago.text.Message;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Converts run events to lines in the node panes. Runs on the emitting thread, so that a flood of
/// output never reaches the JavaFX thread.
final class PaneWriter {
  private static final String GOOD = "line-good";
  private static final String BAD = "line-bad";
  private static final String FAINT = "line-faint";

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
      case RunEvent.ActionStarted started -> {
        ShownAction action = started.action();
        actions.computeIfAbsent(started.node(), _ -> new HashMap<>()).put(started.index(), action);
        add(started.node(), "line-begun", text -> text.runs().action(action));
      }
      case RunEvent.OutputLine line -> {
        outputs.add(line);
        // Capture only the text, not the event, to save memory on large output.
        String content = line.line();
        boolean out = line.stream() == OutputListener.Stream.OUT;
        add(line.node(), out ? "line-out" : "line-err", _ -> content);
      }
      case RunEvent.OutputOmitted omitted ->
          add(omitted.node(), FAINT, text -> text.format("ui.pane.omitted", omitted.lines()));
      case RunEvent.ActionFinished finished -> finished(finished);
      case RunEvent.Verified verified ->
          add(
              verified.node(),
              GOOD,
              text ->
                  "✓ "
                      + text.format(
                          "ui.pane.verified", text.language().format(verified.duration())));
      case RunEvent.Failed failed -> addError(failed.failure().node(), failed.failure().what());
      case RunEvent.Delayed delayed ->
          add(delayed.node(), FAINT, text -> "… " + text.format(delayed.why()));
      case RunEvent.Noticed noticed ->
          add(noticed.node(), FAINT, text -> text.format(noticed.what()));
      case RunEvent.Progressed _, RunEvent.Finished _ -> {}
    }
  }

  private void heading(String node, StepId step) {
    if (!step.equals(headings.put(node, step))) {
      actions.remove(node);
      add(node, "line-heading", text -> "── " + text.titles().apply(step));
    }
  }

  private void checked(RunEvent.Checked checked) {
    switch (checked.state()) {
      case StepState.Satisfied(Optional<Message> found) ->
          add(
              checked.node(),
              GOOD,
              text -> "✓ " + text.format(found.orElse(Message.of("ui.pane.already-done"))));
      case StepState.Missing missing ->
          add(checked.node(), FAINT, text -> "· " + text.format(missing.why()));
      case StepState.Conflict conflict -> addError(checked.node(), conflict.found());
    }
  }

  private void finished(RunEvent.ActionFinished finished) {
    ShownAction action = actions.getOrDefault(finished.node(), Map.of()).get(finished.index());
    if (action != null) {
      // A false condition is not a failure.
      boolean good = finished.status() == 0 || action instanceof ShownAction.Condition;
      add(
          finished.node(),
          good ? GOOD : BAD,
          text -> (good ? "✓ " : "✗ ") + text.runs().result(action, finished));
    }
  }

  private void addError(String node, Message what) {
    add(node, BAD, text -> "✗ " + text.format(what));
  }

  private void add(String node, String style, Function<PaneFormatter, String> content) {
    NodePaneModel pane = panes.get(node);
    if (pane != null) {
      pane.lines().add(new PaneLine(style, content));
    }
  }
}
