package futago.simulator.pacemaker.policy;

import futago.simulator.pacemaker.cib.Model;
import futago.simulator.pacemaker.cib.Scores;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Decides which resources run on which nodes.
final class Placement {
  private final Situation situation;

  /// The target roles, by primitive and then by node. A missing entry means stopped.
  private final Map<String, Map<String, ResourceRole>> wanted = new HashMap<>();

  private Placement(Situation situation) {
    this.situation = situation;
  }

  static Placement of(Situation situation) {
    var placement = new Placement(situation);
    // Clones first: others depend on where their master is.
    for (Model.Resource resource : situation.model().resources()) {
      if (resource instanceof Model.Clone clone) {
        placement.wanted.put(clone.child().id(), new ClonePlacement(situation, clone).roles());
      }
    }
    for (Model.Resource resource : situation.model().resources()) {
      switch (resource) {
        case Model.Group _, Model.Primitive _ -> placement.place(resource);
        case Model.Clone _ -> {
          // Already placed above.
        }
      }
    }
    return placement;
  }

  ResourceRole wanted(Model.Primitive primitive, NodeView node) {
    return wanted
        .getOrDefault(primitive.id(), Map.of())
        .getOrDefault(node.name(), ResourceRole.STOPPED);
  }

  private void place(Model.Resource group) {
    var groupPlacement = new GroupPlacement(situation, group);
    List<String> candidates = candidates(group);
    // If a member is blocked, the members before it stay on that node.
    Optional<String> chosen =
        groupPlacement
            .pinned()
            .or(() ->
                situation.isWanted(group) && mayFollow(group)
                    ? groupPlacement.best(candidates)
                    : Optional.empty());
    chosen.ifPresent(name -> {
      NodeView node =
          situation.nodes().stream()
              .filter(each -> each.name().equals(name))
              .findFirst()
              .orElseThrow();
      groupPlacement
          .runnable(node)
          .forEach(member -> wanted.put(member.id(), Map.of(name, ResourceRole.STARTED)));
    });
  }

  /// The nodes that the mandatory colocation constraints allow.
  private List<String> candidates(Model.Resource resource) {
    Set<String> nodes = situation.nodes().stream().map(NodeView::name).collect(Collectors.toSet());
    for (Model.Colocation colocation : situation.model().colocations()) {
      if (colocation.resource().equals(resource.id()) && colocation.score() >= Scores.INFINITY) {
        nodes.retainAll(
            runs(
                colocation.with(),
                colocation.withMaster() ? ResourceRole.MASTER : ResourceRole.STARTED));
      }
    }
    return List.copyOf(nodes);
  }

  /// Whether every resource that is ordered before this one will be running.
  private boolean mayFollow(Model.Resource resource) {
    return situation.model().orders().stream()
        .filter(order -> order.then().equals(resource.id()))
        .noneMatch(order ->
            runs(
                    order.first(),
                    order.firstAction().equals("promote")
                        ? ResourceRole.MASTER
                        : ResourceRole.STARTED)
                .isEmpty());
  }

  private Set<String> runs(String id, ResourceRole atLeast) {
    return situation
        .model()
        .find(id)
        .map(resource -> resource.primitives().getFirst())
        .map(primitive ->
            wanted.getOrDefault(primitive.id(), Map.of()).entrySet().stream()
                .filter(each -> each.getValue().compareTo(atLeast) >= 0)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet()))
        .orElse(Set.of());
  }
}
