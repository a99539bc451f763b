package futago.ui.cluster;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.SplitBrainSide;
import futago.cluster.model.Tone;
import futago.operation.OperationResult;
import futago.operation.Proposal;
import futago.operation.action.ActionOperation;
import futago.operation.action.ActionPlan;
import futago.operation.action.ActionRequest;
import futago.operation.action.ClusterActions;
import futago.text.Message;
import futago.ui.plan.OperationWorker;
import futago.ui.theme.Value;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.value.ObservableValue;

/// The available cluster actions, and the state of the selected one. Use on the JavaFX thread only;
/// an action runs on its own thread.
public final class ActionModel {
  private static final Duration COMPARISON_INTERVAL = Duration.ofSeconds(2);

  private final ClusterModel model;
  private final ClusterActions actions;
  private final ActionOffers offerFactory;
  private final InstantSource clock;
  private final Executor fxExecutor;
  private final Value<List<ActionOffer>> offers = new Value<>(List.of());
  private final Value<List<ActionOffer>> suggested = new Value<>(List.of());
  private final Value<Optional<ActionState>> state = new Value<>(Optional.empty());
  private final Value<List<SplitBrainSide>> sides = new Value<>(List.of());
  private final ObservableValue<Boolean> loaded;
  private final OperationWorker worker;
  private Optional<Thread> comparison = Optional.empty();
  private boolean savingPossible = true;

  /// @param model the cluster state to observe
  /// @param actions plans and executes the actions
  /// @param fxExecutor schedules a task on the JavaFX thread
  public ActionModel(
      ClusterModel model, ClusterActions actions, InstantSource clock, Executor fxExecutor) {
    this.model = model;
    this.actions = actions;
    this.offerFactory = new ActionOffers(model, actions);
    this.clock = clock;
    this.fxExecutor = fxExecutor;
    this.worker = new OperationWorker(actions.cluster(), actions.state(), fxExecutor);
    worker
        .notices()
        .addListener(
            (_, _, all) -> {
              if (!all.isEmpty()) {
                model.addEvent(all.getLast(), Tone.WARN);
              }
            });
    this.loaded = model.phase().map(phase -> phase != ClusterModel.Phase.LOADING);
    model.diagram().addListener((_, _, _) -> refreshOffers());
    model.phase().addListener((_, _, _) -> refreshOffers());
    state.addListener(
        (_, _, now) ->
            compareWhile(now.filter(ActionState.AwaitingNodeName.class::isInstance).isPresent()));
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

  /// The two actions that get a button; the others are in a menu.
  List<ActionOffer> buttonOffers() {
    return offerFactory.buttonOffers(offers.get());
  }

  /// The observable form of [#buttonOffers]. An outage can change it while the offers stay the
  /// same.
  ReadOnlyObjectProperty<List<ActionOffer>> suggested() {
    return suggested;
  }

  /// The state of the selected action; empty if none is selected.
  ReadOnlyObjectProperty<Optional<ActionState>> state() {
    return state;
  }

  /// The last lines of the action's output.
  ReadOnlyObjectProperty<List<String>> output() {
    return worker.output();
  }

  OperationWorker worker() {
    return worker;
  }

  /// Returns the steps of a planned action.
  Proposal.Ready proposal(ActionPlan.Ready plan) {
    return actions.proposal(plan);
  }

  /// A summary of each node's data, shown before one copy is discarded; empty until both nodes were
  /// queried.
  ReadOnlyObjectProperty<List<SplitBrainSide>> sides() {
    return sides;
  }

  /// Whether an action is running.
  public boolean isBusy() {
    return worker.isBusy();
  }

  /// Selects an action. Does nothing while another action is running.
  void choose(ActionOffer offer) {
    if (isBusy()) {
      return;
    }
    worker.clear();
    state.set(
        Optional.of(
            switch (offer.plan().orElse(null)) {
              case ActionPlan.Ready ready ->
                  switch (ready.request()) {
                    case ActionRequest.Repair _, ActionRequest.ServeOldData _ ->
                        new ActionState.AwaitingNodeName(offer);
                    case ActionRequest.Switchover _,
                        ActionRequest.Standby _,
                        ActionRequest.Online _,
                        ActionRequest.Cleanup _,
                        ActionRequest.Maintenance _,
                        ActionRequest.MakeRoom _,
                        ActionRequest.Reconnect _ ->
                        new ActionState.Confirming(offer, ready);
                  };
              case null, default ->
                  canGuide(offer)
                      ? new ActionState.AwaitingNodeName(offer)
                      : new ActionState.Impossible(offer);
            }));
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

  private void compareWhile(boolean wanted) {
    comparison.ifPresent(Thread::interrupt);
    sides.set(List.of());
    comparison =
        wanted
            ? Optional.of(Thread.ofVirtual().name("sides").start(this::compare))
            : Optional.empty();
  }

  private void compare() {
    Optional<Thread> self = Optional.of(Thread.currentThread());
    try {
      while (true) {
        List<SplitBrainSide> read = actions.sides();
        fxExecutor.execute(
            () -> {
              if (comparison.equals(self)) {
                sides.set(read);
              }
            });
        Thread.sleep(COMPARISON_INTERVAL);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Returns the plan for the typed node; empty if the name is unknown or the action is not
  /// possible there.
  Optional<ActionPlan.Ready> planOf(String node, boolean save) {
    return offerFor(node, save)
        .flatMap(ActionOffer::plan)
        .filter(ActionPlan.Ready.class::isInstance)
        .map(ActionPlan.Ready.class::cast);
  }

  /// Returns why the action is not possible on the node; empty if it is possible or the name is
  /// unknown.
  List<Message> obstacleTo(String node) {
    return offerFor(node, false).map(ActionOffer::obstacle).orElse(List.of());
  }

  private Optional<ActionOffer> offerFor(String node, boolean save) {
    return state
        .get()
        .filter(ActionState.AwaitingNodeName.class::isInstance)
        .filter(_ -> model.spec().nodes().stream().anyMatch(each -> each.name().equals(node)))
        .map(naming -> offerFactory.forNode(naming.offer(), node, save));
  }

  /// Starts the action on the node whose name the user typed.
  void confirmFor(String node, boolean save) {
    planOf(node, save)
        .ifPresent(
            plan ->
                begin(new ActionState.Confirming(offerFor(node, save).orElseThrow(), plan), false));
  }

  /// Starts the confirmed action. If its plan has changed in the meantime, shows the new plan
  /// instead.
  void confirm() {
    if (!(state.get().orElse(null) instanceof ActionState.Confirming asking)) {
      return;
    }
    ActionOffer now = offerFactory.replan(asking.offer());
    if (now.plan().equals(Optional.of(asking.plan()))) {
      begin(asking, false);
    } else {
      choose(now);
    }
  }

  /// Closes the selected action, unless it is running.
  void dismiss() {
    if (!isBusy()) {
      state.set(Optional.empty());
    }
  }

  /// Interrupts the running action. An interrupted switchover removes its location constraint.
  public void stop() {
    worker.abort();
    comparison.ifPresent(Thread::interrupt);
  }

  /// Breaks the stale lock that the user was shown, and runs the action again.
  void breakLock() {
    if (state.get().orElse(null) instanceof ActionState.Ended ended
        && ended.result() instanceof OperationResult.Refused refused
        && refused.stale()) {
      ActionOffer now = offerFactory.replan(ended.offer());
      if (now.plan().orElse(null) instanceof ActionPlan.Ready ready) {
        begin(new ActionState.Confirming(now, ready), true);
      } else {
        choose(now);
      }
    }
  }

  private void begin(ActionState.Confirming asking, boolean breakLock) {
    ActionOffer offer = asking.offer();
    worker.execute(
        new ActionOperation(asking.plan().request()).name(),
        proposal(asking.plan()),
        breakLock,
        new OperationWorker.Endings<>(
            result -> ended(offer, result),
            () -> stopped(offer),
            why ->
                ended(
                    offer,
                    new OperationResult.Failed(Duration.ZERO, why, model.status().orElseThrow()))));
    state.set(Optional.of(new ActionState.Running(offer, asking.plan(), clock.instant())));
    model.addEvent(Message.of("ui.cluster.event.asked", offer.label()), Tone.PLAIN);
    model.setActiveOperation(Optional.of(offer.label()));
  }

  private void ended(ActionOffer offer, OperationResult result) {
    model.setActiveOperation(Optional.empty());
    model.update(result.after());
    switch (result) {
      case OperationResult.Done _ ->
          model.addEvent(Message.of("ui.cluster.event.ended", offer.label()), Tone.GOOD);
      case OperationResult.Refused _, OperationResult.Failed _ ->
          model.addEvent(Message.of("ui.cluster.event.not-ended", offer.label()), Tone.BAD);
    }
    state.set(Optional.of(new ActionState.Ended(offer, result)));
  }

  private void stopped(ActionOffer offer) {
    model.setActiveOperation(Optional.empty());
    model.addEvent(Message.of("ui.cluster.event.taken-back", offer.label()), Tone.WARN);
    state.set(Optional.empty());
  }

  private void refreshOffers() {
    offers.set(offerFactory.all());
    suggested.set(buttonOffers());
  }
}
