package futago.ui.build;

import futago.engine.RunEvent;
import futago.spec.NodeSpec;
import futago.ui.theme.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import javafx.beans.property.ReadOnlyLongProperty;
import javafx.beans.property.ReadOnlyLongWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;

/// The output and current activity of one node.
public final class NodePaneModel {
  static final int CAPACITY = 100_000;

  /// A node's current activity.
  ///
  /// @param kind the state
  /// @param since the start time
  /// @param percent the progress from 0 to 100, if the action reports it
  /// @param left the estimated remaining time, if known
  public record Activity(
      Kind kind, Optional<Instant> since, Optional<Double> percent, Optional<Duration> left) {
    public enum Kind {
      IDLE,
      CHECKING,
      WORKING,
      FAILED
    }
  }

  private static final Activity IDLE =
      new Activity(Activity.Kind.IDLE, Optional.empty(), Optional.empty(), Optional.empty());

  private final NodeSpec node;
  private final LineRing lines = new LineRing(CAPACITY);
  private final ReadOnlyLongWrapper end = new ReadOnlyLongWrapper(this, "end");
  private final Value<Activity> activity = new Value<>(IDLE);

  NodePaneModel(NodeSpec node) {
    this.node = node;
  }

  public NodeSpec node() {
    return node;
  }

  /// The output, which can grow on any thread. Observe {@link #end} for updates.
  LineRing lines() {
    return lines;
  }

  /// The total number of lines as of the last refresh.
  public ReadOnlyLongProperty end() {
    return end.getReadOnlyProperty();
  }

  public ReadOnlyObjectProperty<Activity> activity() {
    return activity;
  }

  /// Publishes the lines added since the last refresh.
  void refresh() {
    end.set(lines.end());
  }

  void setActivity(Activity.Kind kind, Instant at) {
    activity.set(new Activity(kind, Optional.of(at), Optional.empty(), Optional.empty()));
  }

  void progressed(RunEvent.Progressed progressed) {
    activity.set(
        new Activity(
            Activity.Kind.WORKING,
            activity.get().since().or(() -> Optional.of(progressed.at())),
            Optional.of(progressed.percent()),
            progressed.left()));
  }

  void idle() {
    if (activity.get().kind() != Activity.Kind.FAILED) {
      activity.set(IDLE);
    }
  }

  void reset() {
    activity.set(IDLE);
  }
}
