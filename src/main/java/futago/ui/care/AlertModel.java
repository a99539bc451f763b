package futago.ui.care;

import futago.cluster.action.AlertTrial;
import futago.cluster.model.Alerts;
import futago.cluster.reading.ClusterNodes;
import futago.spec.ClusterSpec;
import futago.ui.look.Value;
import java.util.Optional;
import java.util.concurrent.Executor;

/// The alerts of the cluster that is open, and the test of them. Only to be used on the window's
/// thread.
public final class AlertModel {
  private final ClusterSpec spec;
  private final ClusterNodes nodes;
  private final Executor window;
  final Value<Optional<Alerts>> alerts = new Value<>(Optional.empty());
  final Value<Test> test = new Value<>(new Test.None());

  /// How far the test is.
  sealed interface Test {
    record None() implements Test {}

    record Sending() implements Test {}

    record Sent(AlertTrial trial) implements Test {}

    /// Whether the person has got it.
    record Answered(AlertTrial trial, boolean come) implements Test {}
  }

  /// Knows nothing yet.
  ///
  /// @param window runs a task on the window's thread, later
  public AlertModel(ClusterSpec spec, ClusterNodes nodes, Executor window) {
    this.spec = spec;
    this.nodes = nodes;
    this.window = window;
  }

  /// Takes in what was read.
  public void take(Alerts read) {
    alerts.set(Optional.of(read));
  }

  void send() {
    test.set(new Test.Sending());
    Thread.startVirtualThread(
        () -> {
          try {
            AlertTrial trial = AlertTrial.send(spec, nodes);
            window.execute(() -> test.set(new Test.Sent(trial)));
          } catch (InterruptedException e) {
            window.execute(() -> test.set(new Test.None()));
          }
        });
  }

  void answer(boolean come) {
    if (test.get() instanceof Test.Sent(AlertTrial trial)) {
      test.set(new Test.Answered(trial, come));
    }
  }
}
