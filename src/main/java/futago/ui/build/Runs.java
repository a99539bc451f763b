package futago.ui.build;

import futago.engine.EventListener;
import futago.engine.RunOptions;
import futago.text.Message;
import java.util.Optional;
import java.util.function.Consumer;

/// Runs parts of one plan, one at a time: on nodes or, in tests, from recorded events.
public interface Runs {
  /// Starts a run and returns immediately.
  ///
  /// @param options which steps to run, and what they may overwrite
  /// @param dryRun whether this is a dry run
  /// @param listener receives the events
  /// @param ended called on any thread when the run ends, with an error if it has no outcome or no
  ///   journal
  Run begin(
      RunOptions options,
      boolean dryRun,
      EventListener listener,
      Consumer<Optional<Message>> ended);

  /// A run in progress.
  interface Run {
    /// Requests a stop. The first call lets running commands finish; the second stops immediately.
    void stop();
  }
}
