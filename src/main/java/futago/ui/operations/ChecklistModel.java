package futago.ui.operations;

import futago.cluster.model.ClusterStatus;
import futago.operation.update.PendingUpdates;
import futago.spec.ClusterSpec;
import futago.ui.theme.Value;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import javafx.beans.value.ObservableValue;

/// The checklist of the open cluster, and which of its rows are open. Use on the JavaFX thread
/// only.
public final class ChecklistModel {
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
            before.pending()));
  }

  /// Sets the result of the last check for updates; empty once it is out of date.
  public void setPending(Optional<PendingUpdates> pending) {
    Checklist before = checklist.get();
    checklist.set(new Checklist(before.spec(), before.status(), pending));
  }

  ObservableValue<Check> check(Function<Checklist, Check> item) {
    return checklist.map(item);
  }

  /// Makes a row show its details.
  public void open(String row) {
    isOpen(row).set(true);
  }

  /// Whether a row shows its details. This lasts while other pages are shown.
  Value<Boolean> isOpen(String row) {
    return open.computeIfAbsent(row, _ -> new Value<>(false));
  }
}
