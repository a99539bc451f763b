package futago.engine;

import java.util.List;
import java.util.function.Consumer;

/// Receives the events of a run, in order and always on the same thread. A slow listener slows the
/// run down; no event is dropped. An exception from the listener cancels the run.
@FunctionalInterface
public interface EventListener {
  /// Ignores all events.
  EventListener NONE = _ -> {};

  void onEvent(RunEvent event);

  /// Returns a listener that receives only the lines that commands print.
  static EventListener ofOutput(Consumer<String> lines) {
    return event -> {
      if (event instanceof RunEvent.OutputLine output) {
        lines.accept(output.line());
      }
    };
  }

  /// Returns a listener that forwards each event to these listeners, in order.
  static EventListener all(EventListener... listeners) {
    var copy = List.of(listeners);
    return event -> copy.forEach(listener -> listener.onEvent(event));
  }
}
