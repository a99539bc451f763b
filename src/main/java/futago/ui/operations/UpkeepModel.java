package futago.ui.operations;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.operation.ClusterContext;
import futago.operation.build.Remove;
import futago.operation.grow.GrowDisk;
import futago.operation.power.StartCluster;
import futago.operation.power.StopCluster;
import futago.operation.replace.ReplaceNode;
import futago.operation.update.NodeUpdates;
import futago.operation.update.PendingUpdates;
import futago.operation.update.RollingUpdate;
import futago.operation.verify.VerifyDisks;
import futago.remote.RemoteException;
import futago.text.Message;
import futago.ui.plan.OperationModel;
import futago.ui.plan.OperationState;
import futago.ui.plan.OperationWorker;
import futago.ui.theme.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyObjectProperty;

/// The long-term upkeep of the open cluster: updates, upgrades, the data disk, planned stops, node
/// replacement and removal. Each has its own card, and therefore its own operation. Use on the
/// JavaFX thread only.
public final class UpkeepModel {
  final OperationModel updates;
  final OperationModel upgrade;
  final OperationModel disk;
  final OperationModel power;
  final OperationModel replacement;
  final OperationModel removal;
  private final Path home;
  private final Value<Optional<PendingUpdates>> pending = new Value<>(Optional.empty());

  /// The result of the check that is running, which its thread hands over.
  private volatile Optional<PendingUpdates> found = Optional.empty();

  /// @param workers creates a worker for each card
  /// @param home the directory that `~` expands to
  public UpkeepModel(Supplier<OperationWorker> workers, Path home) {
    this.home = home;
    this.updates = new OperationModel(workers.get());
    this.upgrade = new OperationModel(workers.get());
    this.disk = new OperationModel(workers.get());
    this.power = new OperationModel(workers.get());
    this.replacement = new OperationModel(workers.get());
    this.removal = new OperationModel(workers.get());
    updates
        .state()
        .addListener((_, _, state) -> {
          if (state.orElse(null) instanceof OperationState.Running) {
            found = Optional.empty();
          }
          pending.set(found);
        });
  }

  /// The result of the last check for updates; empty if there was none since the last update.
  public ReadOnlyObjectProperty<Optional<PendingUpdates>> pending() {
    return pending;
  }

  /// Lists the pending updates of each node. This is not polled, because it refreshes the package
  /// lists.
  void checkForUpdates() {
    updates.check(Message.of("operation.card.updates.pending"), this::pendingUpdates);
  }

  private OperationState pendingUpdates(ClusterContext cluster)
      throws RemoteException, InterruptedException {
    ClusterStatus status = cluster.status();
    Optional<Finding> unsupported = PendingUpdates.unsupported(status);
    if (unsupported.isPresent()) {
      return new OperationState.Impossible(
          Message.of("operation.card.updates.pending"),
          List.of(unsupported.get().what(), unsupported.get().remedy()));
    }
    PendingUpdates read = PendingUpdates.read(cluster, status);
    found = Optional.of(read);
    return describe(read);
  }

  static OperationState describe(PendingUpdates pending) {
    var lines = new ArrayList<Message>();
    var packages = new ArrayList<Message>();
    for (NodeUpdates node : pending.machines()) {
      lines.add(node.summary());
      lines.addAll(node.notes());
      node.packages()
          .forEach(update ->
              packages.add(
                  Message.of("operation.card.updates.package", node.node(), update.describe())));
    }
    pending.witnessFailure().ifPresent(lines::add);
    return new OperationState.Informing(
        Message.of("operation.card.updates.pending"), lines, packages);
  }

  void update() {
    updates.propose(Message.of("operation.card.updates.title"), new RollingUpdate());
  }

  void grow() {
    disk.propose(Message.of("operation.card.disk.title"), new GrowDisk());
  }

  void verifyDisks(boolean repair) {
    disk.propose(
        Message.of("operation.card.disk.verification"), new VerifyDisks(repair, Optional.empty()));
  }

  void stop(boolean powerOff) {
    power.propose(Message.of("power.card.stop"), new StopCluster(powerOff));
  }

  void start() {
    power.propose(Message.of("power.card.start"), new StartCluster());
  }

  /// Proposes the replacement. The panel asks before anything on the new host is overwritten.
  void replaceNode() {
    replacement.propose(Message.of("operation.card.node"), new ReplaceNode(home, Set.of()));
  }

  void remove(boolean eraseData) {
    removal.propose(Message.of("operation.card.remove"), new Remove(eraseData));
  }

  /// Calls back when the user closes the result of an upgrade or a rollback, which might have
  /// changed the spec file.
  public void onUpgradeClosed(Runnable callback) {
    upgrade
        .state()
        .addListener((_, before, now) -> {
          if (now.isEmpty() && before.orElse(null) instanceof OperationState.Ended) {
            callback.run();
          }
        });
  }

  /// The operation of each card.
  public List<OperationModel> all() {
    return List.of(updates, upgrade, disk, power, replacement, removal);
  }

  public boolean isBusy() {
    return all().stream().anyMatch(OperationModel::isBusy);
  }
}
