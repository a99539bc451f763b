package futago.ui.operations;

import futago.cluster.health.BackupFindings;
import futago.cluster.model.Backups;
import futago.cluster.model.Finding;
import futago.engine.Plan;
import futago.operation.Proposal;
import futago.spec.ClusterSpec;
import futago.stage.backup.BackupOperation;
import futago.text.Message;
import futago.ui.plan.OperationModel;
import futago.ui.plan.OperationState;
import futago.ui.plan.OperationWorker;
import futago.ui.theme.Value;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javafx.beans.property.ReadOnlyObjectProperty;

/// The backup status of the open cluster, and the backup or restore operation in progress. Use on
/// the JavaFX thread only.
public final class BackupModel {
  private final ClusterSpec spec;
  private final OperationModel operation;
  private final Value<Optional<Backups>> backups = new Value<>(Optional.empty());
  private final Value<List<Finding>> findings = new Value<>(List.of());

  /// @param worker runs the backups and restores
  public BackupModel(OperationWorker worker) {
    this.spec = worker.cluster().spec();
    this.operation = new OperationModel(worker);
  }

  /// Updates the model with the backup status that was read at the given time.
  public void update(Backups read, Instant taken) {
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

  ReadOnlyObjectProperty<List<Finding>> findings() {
    return findings;
  }

  /// The backup or restore operation that is running or ran last.
  OperationModel operation() {
    return operation;
  }

  public boolean isBusy() {
    return operation.isBusy();
  }

  /// @param tokens the confirmation tokens that the user has given
  void begin(BackupOperation work, Set<String> tokens) {
    Optional<String> active = backups.get().flatMap(Backups::activeNode);
    if (active.isEmpty()) {
      return;
    }
    Backups known = backups.get().orElseThrow();
    Plan plan = work.plan(spec, active.get(), known.clocks().size() + known.lacking().size() < 2);
    Proposal.Ready proposal =
        Proposal.ready(plan, List.of())
            .overwriting(tokens)
            .concluding(() -> List.of(Message.of("ui.backup.done")));
    operation.start(titleOf(work), work.name(), proposal);
  }

  /// Returns what a confirmation dialog runs. It starts the operation only if the cluster still has
  /// the database that it has now, while the dialog opens.
  Runnable onConfirmation(BackupOperation work, Set<String> tokens) {
    Backups shown = backups.get().orElseThrow();
    return () -> {
      if (backups.get().filter(latest -> latest.hasSameDatabaseAs(shown)).isPresent()) {
        begin(work, tokens);
      } else {
        Message title = titleOf(work);
        operation.check(
            title,
            _ -> new OperationState.Impossible(title, List.of(Message.of("backups.changed"))));
      }
    };
  }

  private static Message titleOf(BackupOperation work) {
    return Message.of("stage." + work.stage().name() + ".title");
  }

  /// Stops immediately. A database swap that has started still completes on the node.
  public void stop() {
    operation.abort();
  }
}
