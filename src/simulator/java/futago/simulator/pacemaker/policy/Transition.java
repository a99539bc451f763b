package futago.simulator.pacemaker.policy;

import futago.simulator.pacemaker.cib.Model;
import futago.simulator.pacemaker.policy.TransitionStep.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Computes the steps from the current state to the target state. Probes get their own transition,
/// because their results change the state.
public final class Transition {
  private final Situation situation;
  private final Placement placement;
  private final List<TransitionStep> steps = new ArrayList<>();

  private Transition(Situation situation) {
    this.situation = situation;
    this.placement = Placement.of(situation);
  }

  /// Returns the steps, or an empty list if the cluster is in its target state.
  public static List<TransitionStep> of(Situation situation) {
    List<TransitionStep> probes = probes(situation);
    if (!probes.isEmpty()) {
      return probes;
    }
    var plan = new Transition(situation);
    for (Model.Resource resource : situation.model().resources()) {
      if (situation.model().isManaged(resource)) {
        switch (resource) {
          case Model.Clone clone -> plan.clone(clone);
          case Model.Group _, Model.Primitive _ -> plan.group(resource);
        }
      }
    }
    return plan.ordered();
  }

  private static List<TransitionStep> probes(Situation situation) {
    var probes = new ArrayList<TransitionStep>();
    for (NodeView node : situation.nodes()) {
      for (Model.Primitive primitive : situation.model().primitives()) {
        if (node.hasToProbe(primitive)) {
          probes.add(
              new TransitionStep(probes.size(), Kind.PROBE, primitive.id(), node.name(), Set.of()));
        }
      }
    }
    return probes;
  }

  private void add(Kind kind, Model.Primitive primitive, NodeView node) {
    steps.add(new TransitionStep(steps.size(), kind, primitive.id(), node.name(), Set.of()));
  }

  private void clone(Model.Clone clone) {
    Model.Primitive child = clone.child();
    boolean several = masters(child) > 1;
    for (NodeView node : situation.nodes()) {
      ResourceState now = node.state(child);
      if (!node.online() || now.blocked()) {
        continue;
      }
      // If there are two masters, both are demoted.
      ResourceRole wanted = placement.wanted(child, node);
      boolean again =
          (now.active() && now.failed()) || (several && now.role() == ResourceRole.MASTER);
      boolean restart = now.active() && now.failed();
      if (now.role() == ResourceRole.MASTER && (wanted != ResourceRole.MASTER || again)) {
        add(Kind.DEMOTE, child, node);
      }
      if (now.active() && (wanted == ResourceRole.STOPPED || restart)) {
        add(Kind.STOP, child, node);
      }
      if (wanted != ResourceRole.STOPPED && (!now.active() || restart)) {
        add(Kind.START, child, node);
      }
      if (wanted == ResourceRole.MASTER && (now.role() != ResourceRole.MASTER || again)) {
        add(Kind.PROMOTE, child, node);
      }
    }
  }

  /// Counts the healthy masters. An instance whose promotion failed, or that needs a restart, does
  /// not force another master to demote.
  private long masters(Model.Primitive child) {
    return situation.nodes().stream()
        .map(each -> each.state(child))
        .filter(state -> state.role() == ResourceRole.MASTER && !state.failed())
        .count();
  }

  private void group(Model.Resource group) {
    long places =
        situation.nodes().stream()
            .filter(node -> group.primitives().stream().anyMatch(m -> node.state(m).active()))
            .count();
    for (NodeView node : situation.nodes()) {
      if (!node.online()) {
        continue;
      }
      // A group that is active on two nodes is stopped and restarted on one
      // (multiple-active="stop_start").
      boolean disturbed = places > 1 || loses(group, node);
      var stops = new ArrayList<Model.Primitive>();
      var starts = new ArrayList<Model.Primitive>();
      for (Model.Primitive member : group.primitives()) {
        ResourceState now = node.state(member);
        boolean wanted = placement.wanted(member, node) == ResourceRole.STARTED;
        if (now.blocked()) {
          // Leave the blocked member alone. Later members cannot run, and earlier members must
          // stay.
          disturbed = true;
          stops.clear();
          starts.clear();
          continue;
        }
        disturbed |= (now.active() && (now.failed() || !wanted)) || (!now.active() && wanted);
        disturbed |= now.active() && node.histories().get(member.id()).isOutdated(member);
        if (now.active() && disturbed) {
          stops.add(member);
        }
        if (wanted && disturbed) {
          starts.add(member);
        }
      }
      stops.reversed().forEach(member -> add(Kind.STOP, member, node));
      starts.forEach(member -> add(Kind.START, member, node));
    }
  }

  /// Whether the master that a resource is colocated with is demoted on a node, even temporarily.
  private boolean loses(Model.Resource resource, NodeView node) {
    return situation.model().colocations().stream()
        .filter(each -> each.resource().equals(resource.id()) && each.withMaster())
        .flatMap(each -> situation.model().find(each.with()).stream())
        .flatMap(each -> each.primitives().stream())
        .anyMatch(child -> {
          ResourceState now = node.state(child);
          return now.role() == ResourceRole.MASTER
              && (now.failed()
                  || masters(child) > 1
                  || placement.wanted(child, node) != ResourceRole.MASTER);
        });
  }

  private List<TransitionStep> ordered() {
    return steps.stream()
        .map(step ->
            new TransitionStep(
                step.number(),
                step.kind(),
                step.resource(),
                step.node(),
                steps.stream()
                    .filter(other -> !other.equals(step) && comesBefore(other, step))
                    .map(TransitionStep::number)
                    .collect(Collectors.toSet())))
        .toList();
  }

  private boolean comesBefore(TransitionStep before, TransitionStep step) {
    if (before.resource().equals(step.resource())) {
      return sameResource(before, step);
    }
    Model.Resource one = situation.model().find(before.resource()).orElseThrow();
    Model.Resource other = situation.model().find(step.resource()).orElseThrow();
    if (one.equals(other)) {
      return inGroup(one, before, step);
    }
    return situation.model().orders().stream()
        .anyMatch(order -> inOrder(order, one, before, other, step));
  }

  /// Orders the steps of one resource: demote and stop come before start and promote. This also
  /// applies across nodes if only one instance may have the role.
  private boolean sameResource(TransitionStep before, TransitionStep step) {
    boolean sameNode = before.node().equals(step.node());
    boolean clone = situation.model().find(step.resource()).orElseThrow() instanceof Model.Clone;
    return switch (step.kind()) {
      case PROBE, DEMOTE -> false;
      case STOP -> sameNode && before.kind() == Kind.DEMOTE;
      case START -> before.kind() == Kind.STOP && (sameNode || !clone);
      case PROMOTE -> before.kind() == Kind.DEMOTE || (sameNode && before.kind() == Kind.START);
    };
  }

  private static boolean inGroup(Model.Resource group, TransitionStep before, TransitionStep step) {
    int one = position(group, before.resource());
    int other = position(group, step.resource());
    return switch (step.kind()) {
      case START -> (before.kind() == Kind.START && one < other) || before.kind() == Kind.STOP;
      case STOP -> before.kind() == Kind.STOP && before.node().equals(step.node()) && one > other;
      case PROBE, PROMOTE, DEMOTE -> false;
    };
  }

  private static int position(Model.Resource group, String id) {
    return group.primitives().stream().map(Model.Primitive::id).toList().indexOf(id);
  }

  /// Applies an order constraint symmetrically: the resource that starts last stops first.
  private static boolean inOrder(
      Model.Order order,
      Model.Resource one,
      TransitionStep before,
      Model.Resource other,
      TransitionStep step) {
    boolean promote = order.firstAction().equals("promote");
    Predicate<TransitionStep> up = each -> each.kind() == (promote ? Kind.PROMOTE : Kind.START);
    Predicate<TransitionStep> down = each -> each.kind() == (promote ? Kind.DEMOTE : Kind.STOP);
    if (order.first().equals(one.id()) && order.then().equals(other.id())) {
      return up.test(before) && step.kind() == Kind.START;
    }
    return order.first().equals(other.id())
        && order.then().equals(one.id())
        && before.kind() == Kind.STOP
        && (down.test(step) || step.kind() == Kind.STOP);
  }
}
