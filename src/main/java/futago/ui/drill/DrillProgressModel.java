package futago.ui.drill;

import futago.operation.drill.DrillEvent;
import futago.text.Message;
import futago.ui.probe.TimelineModel;
import futago.ui.theme.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import javafx.beans.property.ReadOnlyObjectProperty;

/// Collects the events of a running drill: phases, command output and the test client's writes. Use
/// on the JavaFX thread only, except for {@link #onEvent}.
final class DrillProgressModel {
  private static final int KEPT_LINES = 200;

  private final Executor fxExecutor;
  private final TimelineModel timeline;
  private final Value<List<Message>> phases = new Value<>(List.of());
  private final Value<List<String>> output = new Value<>(List.of());

  /// @param fxExecutor schedules a task on the JavaFX thread
  DrillProgressModel(Executor fxExecutor) {
    this.fxExecutor = fxExecutor;
    this.timeline = new TimelineModel(fxExecutor);
  }

  /// The descriptions of the phases that have started.
  ReadOnlyObjectProperty<List<Message>> phases() {
    return phases;
  }

  /// The last lines of output, prefixed with their node if they have one.
  ReadOnlyObjectProperty<List<String>> output() {
    return output;
  }

  /// The test client's availability timeline.
  TimelineModel timeline() {
    return timeline;
  }

  /// Resets the model for a new drill.
  void clear() {
    phases.set(List.of());
    output.set(List.of());
    timeline.clear();
  }

  /// Handles an event. Can be called on any thread.
  void onEvent(DrillEvent event) {
    switch (event) {
      case DrillEvent.PhaseBegan phase -> fxExecutor.execute(() -> add(phases, phase.message()));
      case DrillEvent.Noticed noticed -> fxExecutor.execute(() -> add(phases, noticed.what()));
      case DrillEvent.Row row -> timeline.row(row.slot());
      case DrillEvent.Output line -> {
        // The output of a switchover belongs to no particular node.
        String text = line.node().isEmpty() ? line.line() : line.node() + ": " + line.line();
        fxExecutor.execute(() -> add(output, text));
      }
      case DrillEvent.StatusPolled _ -> {
        // Ignored, because the page polls the cluster status itself.
      }
    }
  }

  private static <T> void add(Value<List<T>> lines, T line) {
    var all = new ArrayList<>(lines.get());
    all.add(line);
    lines.set(List.copyOf(all.subList(Math.max(0, all.size() - KEPT_LINES), all.size())));
  }
}
