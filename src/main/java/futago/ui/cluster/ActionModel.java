package futago.ui.cluster;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.NextStep;
import futago.cluster.model.SplitBrainSide;
import futago.cluster.model.Tone;
import futago.operation.OperationResult;
import futago.operation.action.ActionOperation;
import futago.operation.action.ActionRequest;
import futago.text.Message;
import futago.ui.plan.OperationModel;
import futago.ui.plan.OperationState;
import futago.ui.plan.OperationWorker;
import futago.ui.theme.Value;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.value.ObservableValue;

/// The available cluster actions, and the selected one. Use on the JavaFX thread only.
public final class ActionModel {
  private final ClusterModel model;
  private final ActionOffers offerFactory;
  private final OperationModel operation;
  private final SplitBrainComparison comparison;
  private final Value<List<ActionOffer>> offers = new Value<>(List.of());
  private final Value<Optional<ActionOffer>> awaitingNodeName = new Value<>(Optional.empty());
  private final ObservableValue<Boolean> loaded;
  private final ObservableValue<NextStep> nextStep;
  private boolean savingPossible = true;

  /// @param model the cluster state to observe
  /// @param worker runs the actions
  /// @param fxExecutor schedules a task on the JavaFX thread
  public ActionModel(ClusterModel model, OperationWorker worker, Executor fxExecutor) {
    this.model = model;
    this.offerFactory = new ActionOffers(model, worker.cluster());
    this.operation = new OperationModel(worker);
    this.comparison = new SplitBrainComparison(worker.cluster(), fxExecutor);
    this.nextStep =
        model.headline().map(now -> now.map(it -> it.summary().step()).orElse(NextStep.NONE));
    this.loaded = model.phase().map(phase -> phase != ClusterModel.Phase.LOADING);
    worker
        .notices()
        .addListener((_, _, all) -> {
          if (!all.isEmpty()) {
            model.addEvent(all.getLast(), Tone.WARN);
          }
        });
    operation
        .state()
        .addListener((_, before, now) -> now.ifPresent(state -> record(before, state)));
    awaitingNodeName.addListener((_, _, offer) -> comparison.keepReading(offer.isPresent()));
    model.latest().addListener((_, _, _) -> refreshOffers());
    model.building().addListener((_, _, _) -> refreshOffers());
    model.phase().addListener((_, _, _) -> refreshOffers());
    refreshOffers();
  }

  /// Whether the first poll has finished, successfully or not.
  ObservableValue<Boolean> loaded() {
    return loaded;
  }

  /// All actions, always in the same order.
  ReadOnlyObjectProperty<List<ActionOffer>> offers() {
    return offers;
  }

  /// The headline's next step.
  ObservableValue<NextStep> nextStep() {
    return nextStep;
  }

  /// The cluster action that takes a step; empty if there is none, or if it is not possible.
  Optional<ActionOffer> offerFor(NextStep step) {
    return offers.get().stream()
        .filter(offer -> offer.step() == step && step != NextStep.NONE)
        .filter(offer -> offer.isPossible() || canGuide(offer))
        .findFirst();
  }

  /// The first cluster action that any finding calls for.
  Optional<ActionOffer> remedy() {
    return model.headline().get().stream()
        .flatMap(now -> Stream.concat(Stream.of(now.summary()), now.rest().stream()))
        .flatMap(finding -> offerFor(finding.step()).stream())
        .findFirst();
  }

  /// The selected action, from its confirmation to its result.
  public OperationModel operation() {
    return operation;
  }

  /// The selected action, for as long as the user has to type the name of a node for it.
  ReadOnlyObjectProperty<Optional<ActionOffer>> awaitingNodeName() {
    return awaitingNodeName;
  }

  /// A summary of each node's data, shown before one copy is discarded; empty until both nodes were
  /// queried.
  ReadOnlyObjectProperty<List<SplitBrainSide>> sides() {
    return comparison.sides();
  }

  /// Whether an action is selected.
  boolean hasSelection() {
    return operation.state().get().isPresent() || awaitingNodeName.get().isPresent();
  }

  /// Whether an action is running.
  public boolean isBusy() {
    return operation.isBusy();
  }

  /// Selects an action. Does nothing while another action is running.
  void choose(ActionOffer offer) {
    if (isBusy()) {
      return;
    }
    if (offer.needsNodeName() && (offer.isPossible() || canGuide(offer))) {
      awaitingNodeName.set(Optional.of(offer));
      operation.dismiss();
    } else {
      select(offer, false);
    }
  }

  /// @param confirmed whether the action starts without a confirmation
  void select(ActionOffer offer, boolean confirmed) {
    var action = new ActionOperation(offer.request());
    boolean isDown = model.status().flatMap(ClusterStatus::groupOn).isEmpty();
    if (isDown && action.mightStartDatabase() && offerFactory.replan(offer).isPossible()) {
      // The polled status does not say whether another machine has taken the virtual IP.
      operation.propose(offer.label(), action, confirmed);
    } else {
      operation.offer(
          offer.label(), action.name(), () -> offerFactory.replan(offer).proposal(), confirmed);
    }
    awaitingNodeName.set(Optional.empty());
  }

  /// Whether to open the repair guide, which is useful even while a split brain cannot be repaired
  /// yet.
  boolean canGuide(ActionOffer offer) {
    return offer.request() instanceof ActionRequest.Repair
        && model.status().filter(ClusterStatus::splitBrain).isPresent();
  }

  /// Whether there is a network partition between the nodes.
  boolean isPartitioned() {
    return model.status().filter(ClusterStatus::partitioned).isPresent();
  }

  /// Disables saving the discarded data, because simulated nodes cannot dump a disk.
  public void disableSaving() {
    savingPossible = false;
  }

  /// Whether the losing side of a split brain can be saved.
  boolean canSave() {
    return savingPossible
        && model.status().filter(ClusterStatus::isManagedWithCorosync).isPresent();
  }

  /// Returns the selected action for the typed node; empty if the name is unknown.
  Optional<ActionOffer> offerFor(String node, boolean save) {
    return awaitingNodeName
        .get()
        .filter(_ -> model.spec().nodes().stream().anyMatch(each -> each.name().equals(node)))
        .map(offer -> offerFactory.forNode(offer, node, save));
  }

  /// Plans the same kind of action for the given node.
  ActionOffer forNode(ActionOffer offer, String node) {
    return offerFactory.forNode(offer, node, false);
  }

  /// Starts the action on the node whose name the user typed.
  void confirmFor(String node, boolean save) {
    offerFor(node, save).filter(ActionOffer::isPossible).ifPresent(offer -> select(offer, true));
  }

  /// Closes the selected action, unless it is running.
  void dismiss() {
    operation.dismiss();
    awaitingNodeName.set(Optional.empty());
  }

  /// Interrupts the running action. An interrupted switchover removes its location constraint.
  public void stop() {
    operation.abort();
    comparison.keepReading(false);
  }

  /// Adds the start or the end of an action to the cluster's events.
  private void record(Optional<OperationState> before, OperationState now) {
    Message label = now.title();
    if (now instanceof OperationState.Running) {
      model.addEvent(Message.of("ui.cluster.event.asked", label), Tone.PLAIN);
      model.setActiveOperation(Optional.of(label));
    } else if (before.filter(OperationState.Running.class::isInstance).isPresent()) {
      model.setActiveOperation(Optional.empty());
      if (now instanceof OperationState.Ended ended) {
        model.update(ended.result().after());
      }
      switch (now) {
        case OperationState.Ended(_, OperationResult.Done _, _) ->
            model.addEvent(Message.of("ui.cluster.event.ended", label), Tone.GOOD);
        case OperationState.Stopped _ ->
            model.addEvent(Message.of("ui.cluster.event.taken-back", label), Tone.WARN);
        default -> model.addEvent(Message.of("ui.cluster.event.not-ended", label), Tone.WARN);
      }
    }
  }

  private void refreshOffers() {
    offers.set(offerFactory.all());
  }
}
