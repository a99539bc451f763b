package futago.ui.operations;

import futago.cluster.model.Alerts;
import futago.cluster.reading.ClusterNodes;
import futago.operation.action.AlertSendResult;
import futago.spec.ClusterSpec;
import futago.ui.theme.Value;
import java.util.Optional;
import java.util.concurrent.Executor;

/// The alert status of the open cluster, and the state of its test alert. Use on the JavaFX thread
/// only.
public final class AlertModel {
  private final ClusterSpec spec;
  private final ClusterNodes nodes;
  private final Executor fxExecutor;
  final Value<Optional<Alerts>> alerts = new Value<>(Optional.empty());
  final Value<Test> test = new Value<>(new Test.None());

  /// The state of the test alert.
  sealed interface Test {
    record None() implements Test {}

    record Sending() implements Test {}

    record Sent(AlertSendResult trial) implements Test {}

    /// The user has said whether the test alert arrived.
    record Answered(AlertSendResult trial, boolean arrived) implements Test {}
  }

  /// @param fxExecutor schedules a task on the JavaFX thread
  public AlertModel(ClusterSpec spec, ClusterNodes nodes, Executor fxExecutor) {
    this.spec = spec;
    this.nodes = nodes;
    this.fxExecutor = fxExecutor;
  }

  /// Updates the model with the latest alert status.
  public void update(Alerts read) {
    alerts.set(Optional.of(read));
  }

  void send() {
    test.set(new Test.Sending());
    Thread.startVirtualThread(() -> {
      try {
        AlertSendResult trial = AlertSendResult.send(spec, nodes);
        fxExecutor.execute(() -> test.set(new Test.Sent(trial)));
      } catch (InterruptedException e) {
        fxExecutor.execute(() -> test.set(new Test.None()));
      }
    });
  }

  void answer(boolean arrived) {
    if (test.get() instanceof Test.Sent(AlertSendResult trial)) {
      test.set(new Test.Answered(trial, arrived));
    }
  }
}
