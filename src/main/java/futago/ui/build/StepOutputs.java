package futago.ui.build;

import futago.engine.RunEvent;
import futago.engine.StepId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The last lines that each step printed on each node. Thread-safe.
public final class StepOutputs {
  private static final int KEPT = 14;

  private final Map<List<Object>, Deque<String>> lines = new HashMap<>();

  synchronized void add(RunEvent.OutputLine line) {
    if (line.line().isBlank()) {
      return;
    }
    Deque<String> tail =
        lines.computeIfAbsent(List.of(line.step(), line.node()), _ -> new ArrayDeque<>());
    tail.addLast(line.line());
    if (tail.size() > KEPT) {
      tail.removeFirst();
    }
  }

  public synchronized List<String> of(StepId step, String node) {
    return List.copyOf(lines.getOrDefault(List.of(step, node), new ArrayDeque<>()));
  }
}
