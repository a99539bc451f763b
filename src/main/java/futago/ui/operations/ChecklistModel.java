package futago.ui.operations;

import futago.cluster.model.ClusterStatus;
import futago.operation.update.PendingUpdates;
import futago.spec.ClusterSpec;
import futago.ui.theme.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import javafx.beans.value.ObservableValue;

/// The checklist of the open cluster, and which of its rows are open. Use on the JavaFX thread
/// only.
public final class ChecklistModel {
  /// The nodes look for updates every hour, so their findings are newer after that.
  private static final Duration CHECK_VALID = Duration.ofHours(1);

  private Instant checked = Instant.MIN;
  private final Value<Checklist> checklist;
  private final Map<String, Value<Boolean>> open = new HashMap<>();

  public ChecklistModel(ClusterSpec spec) {
    checklist = new Value<>(new Checklist(spec, Optional.empty(), Optional.empty()));
  }

  public void update(ClusterStatus status) {
    Checklist before = checklist.get();
    checklist.set(
        new Checklist(
            before.spec(),
            Optional.of(status).filter(ClusterStatus::anyNodeAnswered),
            before.pending().filter(_ -> status.taken().isBefore(checked.plus(CHECK_VALID)))));
  }

  /// Forgets the status, because it is out of date.
  public void forgetStatus() {
    checklist.set(
        new Checklist(checklist.get().spec(), Optional.empty(), checklist.get().pending()));
  }

  /// Sets the result of the last check for updates; empty once it is out of date.
  public void setPending(Optional<PendingUpdates> pending, Instant now) {
    checked = now;
    Checklist before = checklist.get();
    checklist.set(new Checklist(before.spec(), before.status(), pending));
  }

  <T> ObservableValue<T> check(Function<Checklist, T> item) {
    return checklist.map(item);
  }

  /// Makes a row show its details.
  public void open(String row) {
    isOpen(row).set(true);
  }

  /// Whether a row shows its details. This lasts while other pages are shown.
  public Value<Boolean> isOpen(String row) {
    return open.computeIfAbsent(row, _ -> new Value<>(false));
  }
}
