package futago.ui.operations;

import futago.cluster.health.BackupFindings;
import futago.cluster.model.Backups;
import futago.cluster.model.Finding;
import futago.operation.Operation;
import futago.operation.backup.RestoreEverything;
import futago.spec.ClusterSpec;
import futago.stage.backup.RestorePoint;
import futago.text.Message;
import futago.ui.plan.OperationModel;
import futago.ui.plan.OperationWorker;
import futago.ui.theme.Value;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectProperty;

/// The backup status of the open cluster, and the backup or restore operation in progress. Use on
/// the JavaFX thread only.
public final class BackupModel {
  private final ClusterSpec spec;
  private final Path home;
  private final OperationModel operation;
  private final Value<Optional<Backups>> backups = new Value<>(Optional.empty());
  private final Value<List<Finding>> findings = new Value<>(List.of());

  /// @param worker runs the backups and restores
  /// @param home the directory that `~` expands to
  public BackupModel(OperationWorker worker, Path home) {
    this.home = home;
    this.spec = worker.cluster().spec();
    this.operation = new OperationModel(worker);
  }

  /// Updates the model with the backup status that was read at the given time.
  public void update(Backups read, Instant taken) {
    // Only the active node lists the backups, and its silence does not change them.
    if (read.clocks().size() < 2 && read.activeNode().isEmpty() && backups.get().isPresent()) {
      return;
    }
    backups.set(Optional.of(read));
    findings.set(BackupFindings.of(read, taken));
  }

  ClusterSpec spec() {
    return spec;
  }

  /// The backup status; empty before the first poll.
  public ReadOnlyObjectProperty<Optional<Backups>> backups() {
    return backups;
  }

  /// The time that completes a typed recovery target: the active node's, if there is one.
  ZonedDateTime now() {
    return backups
        .get()
        .flatMap(Backups::now)
        .orElseGet(Instant::now)
        .atZone(ZoneId.systemDefault());
  }

  ReadOnlyObjectProperty<List<Finding>> findings() {
    return findings;
  }

  /// The backup or restore operation that is running or ran last.
  public OperationModel operation() {
    return operation;
  }

  boolean isBusy() {
    return operation.isBusy();
  }

  /// Proposes a backup or a restore drill.
  void backUp(Operation task) {
    operation.propose(Message.of("stage.backup.title"), task);
  }

  /// Proposes a restore, or the cleanup after one.
  public void restore(Operation task) {
    operation.propose(Message.of("stage.restore.title"), task);
  }

  /// Proposes to restore all databases, or on new hosts the whole cluster.
  void restoreEverything(RestorePoint target) {
    restore(new RestoreEverything(target, RestoreEverything.Purpose.UNDECIDED, home));
  }
}
