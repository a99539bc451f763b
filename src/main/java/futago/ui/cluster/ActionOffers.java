package futago.ui.cluster;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.NodeState;
import futago.cluster.model.PacemakerView;
import futago.operation.ClusterContext;
import futago.operation.Proposal;
import futago.operation.action.ActionOperation;
import futago.operation.action.ActionRequest;
import futago.spec.NodeSpec;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Builds the list of actions for the cluster's current status.
record ActionOffers(ClusterModel model, ClusterContext cluster) {
  private static final Proposal NOT_READ =
      new Proposal.Refused(
          new Finding(
              Message.of("ui.cluster.action.not-read"), Message.of("ui.cluster.action.wait")),
          true);

  /// Returns all actions, always in the same order. Unavailable ones include the reason.
  List<ActionOffer> all() {
    var all = new ArrayList<ActionOffer>();
    all.add(switchover());
    for (NodeSpec node : model.spec().nodes()) {
      all.add(standby(node.name()));
    }
    all.add(
        offer(
            "cleanup",
            Message.of("ui.cluster.action.cleanup"),
            new ActionRequest.Cleanup(Optional.empty())));
    all.add(maintenance());
    all.add(
        offer(
            "reconnect", Message.of("ui.cluster.action.reconnect"), new ActionRequest.Reconnect()));
    all.add(offer("make-room", Message.of("storage.room.button"), new ActionRequest.MakeRoom()));
    // These are offered if they are possible on either node; the user names the node later.
    all.add(forEitherNode(node -> repair(node, false)));
    all.add(forEitherNode(this::serve));
    return List.copyOf(all);
  }

  /// Plans the same request again against the current status.
  ActionOffer replan(ActionOffer offer) {
    return offer(offer.id(), offer.label(), offer.request());
  }

  /// Plans the same kind of request for the node whose name the user typed.
  ActionOffer forNode(ActionOffer offer, String node, boolean save) {
    return offer.request() instanceof ActionRequest.Repair ? repair(node, save) : serve(node);
  }

  private ActionOffer forEitherNode(Function<String, ActionOffer> offerForNode) {
    List<ActionOffer> both =
        model.spec().nodes().stream().map(NodeSpec::name).map(offerForNode).toList();
    return both.stream().filter(ActionOffer::isPossible).findFirst().orElseGet(both::getFirst);
  }

  /// Offers to serve the node's stale data while its peer is offline.
  private ActionOffer serve(String node) {
    return offer(
        "serve", Message.of("ui.cluster.action.serve"), new ActionRequest.ServeOldData(node));
  }

  /// Offers to discard what the victim wrote during a split brain.
  private ActionOffer repair(String victim, boolean save) {
    return offer(
        "repair", Message.of("ui.cluster.action.repair"), new ActionRequest.Repair(victim, save));
  }

  private ActionOffer switchover() {
    Optional<String> to = model.status().flatMap(ClusterStatus::groupOn).map(this::peerOf);
    return offer(
        "switchover",
        to.map(node -> Message.of("ui.cluster.action.switchover-to", node))
            .orElseGet(() -> Message.of("ui.cluster.action.switchover")),
        new ActionRequest.Switchover(Optional.empty()));
  }

  private ActionOffer standby(String node) {
    boolean inStandby =
        pacemaker().flatMap(view -> view.node(node)).filter(NodeState::standby).isPresent();
    return offer(
        "standby-" + node,
        Message.of(inStandby ? "ui.cluster.action.online" : "ui.cluster.action.standby", node),
        inStandby ? new ActionRequest.Online(node) : new ActionRequest.Standby(node));
  }

  private ActionOffer maintenance() {
    boolean on = pacemaker().filter(PacemakerView::maintenanceMode).isPresent();
    return offer(
        "maintenance",
        Message.of(on ? "ui.cluster.action.maintenance-off" : "ui.cluster.action.maintenance"),
        new ActionRequest.Maintenance(!on));
  }

  private ActionOffer offer(String id, Message label, ActionRequest request) {
    if (model.building().get()) {
      return new ActionOffer(
          id, label, request, new Proposal.Refused(Finding.of("ui.cluster.action.building"), true));
    }
    // Never plan an action from a stale status.
    Optional<ClusterStatus> known =
        model.phase().get() == ClusterModel.Phase.LIVE ? model.status() : Optional.empty();
    var action = new ActionOperation(request);
    return new ActionOffer(
        id, label, request, known.map(status -> action.propose(cluster, status)).orElse(NOT_READ));
  }

  private String peerOf(String node) {
    return model.spec().nodes().stream()
        .map(NodeSpec::name)
        .filter(name -> !name.equals(node))
        .findFirst()
        .orElseThrow();
  }

  private Optional<PacemakerView> pacemaker() {
    return model.status().flatMap(ClusterStatus::pacemaker);
  }
}
