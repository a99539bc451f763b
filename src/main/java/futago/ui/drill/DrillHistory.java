package futago.ui.drill;

import futago.operation.drill.Drill;
import futago.operation.drill.DrillLog;
import futago.operation.drill.DrillResult;
import futago.text.FileErrors;
import futago.text.Message;
import futago.ui.theme.Value;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;

/// The results of a cluster's drills, backed by the drill log. Use on the JavaFX thread only,
/// except for {@link #save}.
final class DrillHistory {
  private final DrillLog log;
  private final Executor fxExecutor;
  private final Value<List<DrillResult>> all = new Value<>(List.of());

  /// @param fxExecutor schedules a task on the JavaFX thread
  DrillHistory(DrillLog log, Executor fxExecutor) {
    this.log = log;
    this.fxExecutor = fxExecutor;
  }

  /// All known results, oldest first.
  ReadOnlyObjectProperty<List<DrillResult>> all() {
    return all;
  }

  /// Returns the latest result of a drill.
  Optional<DrillResult> last(Drill drill) {
    return all.get().stream().filter(each -> each.drill() == drill).reduce((_, last) -> last);
  }

  /// Saves a result to the log. Blocks.
  ///
  /// @return the error; empty on success
  Optional<Message> save(DrillResult result) {
    try {
      log.add(result);
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(FileErrors.reason(e));
    }
  }

  /// Adds a result to the list, whether or not it was saved.
  void add(DrillResult result) {
    all.set(Stream.concat(all.get().stream(), Stream.of(result)).toList());
  }

  /// Reads the log in the background.
  ///
  /// @param busy whether a drill is running, in which case the list stays unchanged
  void load(BooleanSupplier busy) {
    Thread.ofVirtual()
        .start(() -> {
          List<DrillResult> read = read();
          fxExecutor.execute(() -> {
            if (!busy.getAsBoolean()) {
              all.set(read);
            }
          });
        });
  }

  private List<DrillResult> read() {
    try {
      return log.read();
    } catch (IOException unreadable) {
      // Earlier results are only for comparison; drills work without them.
      return List.of();
    }
  }
}
