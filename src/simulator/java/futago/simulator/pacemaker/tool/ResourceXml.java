package futago.simulator.pacemaker.tool;

import futago.simulator.pacemaker.cib.Element;
import futago.simulator.pacemaker.cib.Model;
import futago.simulator.pacemaker.policy.History;
import futago.simulator.pacemaker.policy.NodeView;
import futago.simulator.pacemaker.policy.Outcome;
import futago.simulator.pacemaker.policy.ResourceRole;
import futago.simulator.pacemaker.policy.ResourceState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The resources and their operation history in the XML output of `crm_mon`.
record ResourceXml(ShownCluster view) {
  Element of(Model.Resource resource) {
    boolean managed = view.model().isManaged(resource);
    return switch (resource) {
      case Model.Primitive primitive -> primitive(primitive);
      case Model.Group group ->
          Element.of(
                  "group id={} number_resources={} managed={} disabled=false",
                  group.id(),
                  group.primitives().size(),
                  managed)
              .with(group.primitives().stream().map(this::primitive).toList());
      case Model.Clone clone ->
          Element.of(
                  "clone id={} multi_state={} unique=false managed={} disabled=false failed=false"
                      + " failure_ignored=false",
                  clone.id(),
                  clone.promotable(),
                  managed)
              .with(instances(clone));
    };
  }

  private Element primitive(Model.Primitive primitive) {
    for (NodeView node : view.nodes()) {
      Optional<String> pending = pending(primitive, node);
      if (pending.isPresent()) {
        return instance(primitive, pending.get(), node.state(primitive), List.of(node));
      }
    }
    List<NodeView> nodes = view.on(primitive);
    return nodes.isEmpty()
        ? instance(primitive, "Stopped", ResourceState.STOPPED, nodes)
        : instance(primitive, "Started", nodes.getFirst().state(primitive), nodes);
  }

  /// The label of the pending operation on a node. Monitors are not shown.
  private Optional<String> pending(Model.Primitive primitive, NodeView node) {
    return view.pending(primitive, node)
        .map(operation ->
            switch (operation) {
              case "start" -> "Starting";
              case "stop" -> "Stopping";
              case "promote" -> "Promoting";
              case "demote" -> "Demoting";
              default -> null;
            });
  }

  /// The instances of a clone, with the stopped ones last.
  private List<Element> instances(Model.Clone clone) {
    var instances = new ArrayList<Element>();
    for (NodeView node : view.nodes()) {
      ResourceState state = node.state(clone.child());
      String role =
          switch (state.role()) {
            case MASTER -> "Promoted";
            case STARTED -> clone.promotable() ? "Unpromoted" : "Started";
            case STOPPED -> "Stopped";
          };
      Optional<String> pending = pending(clone.child(), node);
      boolean there = pending.isPresent() || state.role() != ResourceRole.STOPPED;
      instances.add(
          instance(clone.child(), pending.orElse(role), state, there ? List.of(node) : List.of()));
    }
    instances.sort(Comparator.comparing(each -> each.get("role").equals("Stopped")));
    return instances;
  }

  private Element instance(
      Model.Primitive primitive, String role, ResourceState state, List<NodeView> nodes) {
    return Element.of(
            "resource id={} resource_agent={} role={} active={} orphaned=false"
                + " blocked={} managed={} failed={} failure_ignored=false nodes_running_on={}",
            primitive.id(),
            primitive.agent(),
            role,
            !nodes.isEmpty(),
            state.blocked(),
            view.model().isManaged(primitive) && !state.blocked(),
            state.active() && state.failed(),
            nodes.size())
        .with(
            nodes.stream()
                .map(node ->
                    Element.of("node name={} id={} cached=true", node.name(), view.idOf(node)))
                .toList());
  }

  /// The operation history of a node. Omits resources that were only probed and found stopped.
  Element history(NodeView node) {
    return Element.of("node name={}", node.name())
        .with(
            view.model().primitives().stream()
                .filter(each ->
                    outcomes(node, each).stream()
                        .anyMatch(one -> !one.isProbe() || one.rc() != Outcome.NOT_RUNNING))
                .map(each -> history(node, each))
                .toList());
  }

  private static List<Outcome> outcomes(NodeView node, Model.Primitive primitive) {
    return Optional.ofNullable(node.histories().get(primitive.id()))
        .map(History::inOrder)
        .orElse(List.of());
  }

  private Element history(NodeView node, Model.Primitive primitive) {
    Optional<Integer> count =
        Optional.of(view.situation().failCount(primitive, node)).filter(each -> each > 0);
    return Element.of(
            "resource_history id={} orphan=false migration-threshold={} fail-count={}"
                + " last-failure={}",
            primitive.id(),
            view.model().meta(primitive, "migration-threshold").orElse("1000000"),
            count,
            count.map(_ -> ShownCluster.time(node.lastFailures().get(primitive.id()))))
        .with(outcomes(node, primitive).stream().map(ResourceXml::operation).toList());
  }

  private static Element operation(Outcome outcome) {
    return Element.of(
        "operation_history call={} task={} rc={} rc_text={} interval={} last-rc-change={}"
            + " exec-time={} queue-time=0ms",
        outcome.call(),
        outcome.isProbe() ? "probe" : outcome.operation(),
        outcome.rc(),
        ShownCluster.words(outcome.rc()),
        Optional.of(outcome.interval().toMillis() + "ms").filter(_ -> outcome.isRecurring()),
        ShownCluster.time(outcome.at()),
        outcome.took().toMillis() + "ms");
  }
}
