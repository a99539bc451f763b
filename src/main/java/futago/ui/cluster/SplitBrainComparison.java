package futago.ui.cluster;

import futago.cluster.model.SplitBrainSide;
import futago.cluster.reading.SplitBrainSideReader;
import futago.operation.ClusterContext;
import futago.ui.theme.Value;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import javafx.beans.property.ReadOnlyObjectProperty;

/// Keeps reading what each node's copy of the data contains, while the user chooses between them.
/// Use on the JavaFX thread only.
final class SplitBrainComparison {
  private static final Duration INTERVAL = Duration.ofSeconds(2);

  private final SplitBrainSideReader reader;
  private final Executor fxExecutor;
  private final Value<List<SplitBrainSide>> sides = new Value<>(List.of());
  private Optional<Thread> thread = Optional.empty();

  /// @param fxExecutor schedules a task on the JavaFX thread
  SplitBrainComparison(ClusterContext cluster, Executor fxExecutor) {
    this.reader = new SplitBrainSideReader(cluster.spec(), cluster.nodes());
    this.fxExecutor = fxExecutor;
  }

  ReadOnlyObjectProperty<List<SplitBrainSide>> sides() {
    return sides;
  }

  /// Forgets the last result, and starts or stops reading.
  void keepReading(boolean wanted) {
    thread.ifPresent(Thread::interrupt);
    sides.set(List.of());
    thread =
        wanted ? Optional.of(Thread.ofVirtual().name("sides").start(this::read)) : Optional.empty();
  }

  private void read() {
    Optional<Thread> self = Optional.of(Thread.currentThread());
    try {
      while (true) {
        List<SplitBrainSide> latest = reader.read();
        fxExecutor.execute(() -> {
          if (thread.equals(self)) {
            sides.set(latest);
          }
        });
        Thread.sleep(INTERVAL);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
