package futago.simulator.pacemaker;

import futago.simulator.machine.Timeline;
import futago.simulator.pacemaker.cib.Model;
import futago.simulator.pacemaker.policy.Outcome;
import futago.simulator.pacemaker.policy.Situation;
import futago.simulator.pacemaker.policy.Transition;
import futago.simulator.pacemaker.policy.TransitionStep;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The designated controller (DC). It computes a transition, executes the steps, and recomputes
/// whenever the cluster state deviates from the plan. Guarded by the timeline's monitor.
final class Controller {
  private static final Duration THINKING = Duration.ofMillis(300);
  private static final Duration SENDING = Duration.ofMillis(200);
  private static final Duration AGAIN = Duration.ofMillis(500);

  /// The timeout for a step that never reports a result.
  private static final Duration GIVEN_UP = Duration.ofMinutes(4);

  private final Pacemaker node;
  private final Timeline timeline;
  private List<TransitionStep> steps = List.of();
  private final Set<Integer> started = new HashSet<>();
  private final Set<Integer> done = new HashSet<>();
  private final Set<Integer> underWay = new HashSet<>();
  private boolean aborted;
  private Optional<Timeline.Pending> thinking = Optional.empty();
  private Optional<Timeline.Pending> recheck = Optional.empty();
  private int transition;

  Controller(Pacemaker node, Timeline timeline) {
    this.node = node;
    this.timeline = timeline;
  }

  /// The controller state, as `crmadmin -S` prints it.
  String state() {
    if (!steps.isEmpty() || node.fencing.isAtWork()) {
      return "S_TRANSITION_ENGINE";
    }
    return thinking.isPresent() ? "S_POLICY_ENGINE" : "S_IDLE";
  }

  boolean isIdle() {
    return steps.isEmpty() && thinking.isEmpty() && !node.fencing.isAtWork();
  }

  /// Stops acting as DC.
  void end() {
    thinking.ifPresent(Timeline.Pending::cancel);
    recheck.ifPresent(Timeline.Pending::cancel);
    thinking = Optional.empty();
    recheck = Optional.empty();
    clear();
  }

  private void clear() {
    transition++;
    steps = List.of();
    started.clear();
    done.clear();
    underWay.clear();
    aborted = false;
  }

  /// Aborts any running transition and schedules a new one, after a state change or an election.
  void poke() {
    if (!node.isController()) {
      return;
    }
    if (!steps.isEmpty()) {
      aborted = true;
      giveUpOnTheLost();
    } else if (thinking.isEmpty()) {
      thinking = Optional.of(timeline.after(THINKING, this::think));
    }
  }

  private void think() {
    thinking = Optional.empty();
    if (!node.isController()) {
      return;
    }
    if (node.partition().stream().anyMatch(each -> each.local.isBusy())) {
      // Wait for the operations that are still running from an earlier transition.
      thinking = Optional.of(timeline.after(AGAIN, this::think));
      return;
    }
    if (node.fencing.comesFirst()) {
      return;
    }
    Situation before = node.situation(false);
    node.partition().forEach(each -> each.failures.forgetExpired(before));
    Situation situation = node.situation(true);
    clear();
    steps = Transition.of(situation);
    steps.forEach(node.log::decided);
    if (steps.isEmpty()) {
      rest(situation);
    } else {
      go();
    }
  }

  /// Goes idle: starts the recurring monitors and schedules the next recheck.
  private void rest(Situation situation) {
    for (Pacemaker each : node.partition()) {
      situation.model().primitives().forEach(each.local::watch);
    }
    recheck.ifPresent(Timeline.Pending::cancel);
    recheck =
        Optional.of(
            timeline.after(FailureCounts.untilNextExpires(situation, node.version), this::poke));
  }

  private void go() {
    for (TransitionStep step : steps) {
      if (!aborted && !started.contains(step.number()) && done.containsAll(step.after())) {
        started.add(step.number());
        underWay.add(step.number());
        int mine = transition;
        timeline.after(SENDING, () -> send(step, mine));
      }
    }
    if (underWay.isEmpty() && (aborted || done.size() == steps.size())) {
      clear();
      poke();
    }
  }

  private void send(TransitionStep step, int mine) {
    if (mine != transition) {
      return;
    }
    Optional<Pacemaker> there =
        node.partition().stream().filter(each -> each.name().equals(step.node())).findFirst();
    Optional<Model.Primitive> primitive =
        node.model().primitives().stream()
            .filter(each -> each.id().equals(step.resource()))
            .findFirst();
    if (there.isEmpty() || primitive.isEmpty()) {
      aborted = true;
      over(step, mine);
      return;
    }
    there
        .get()
        .local
        .execute(
            primitive.get(),
            step.kind().operation(),
            outcome -> finished(step, mine, there.get(), primitive.get(), outcome));
    timeline.after(
        GIVEN_UP,
        () -> {
          if (mine == transition && underWay.contains(step.number())) {
            aborted = true;
            over(step, mine);
          }
        });
  }

  private void finished(
      TransitionStep step, int mine, Pacemaker there, Model.Primitive primitive, Outcome outcome) {
    if (outcome.failed() && !outcome.isProbe()) {
      there.failures.operationFailed(primitive, outcome);
      if (mine == transition) {
        aborted = true;
      }
    } else if (mine == transition) {
      done.add(step.number());
    }
    over(step, mine);
  }

  private void over(TransitionStep step, int mine) {
    if (mine == transition) {
      underWay.remove(step.number());
      go();
    }
  }

  /// Abandons the steps on nodes that left the partition, because they will never report a result.
  private void giveUpOnTheLost() {
    List<String> there = node.partition().stream().map(Pacemaker::name).toList();
    boolean lost =
        steps.stream()
            .filter(step -> underWay.contains(step.number()))
            .filter(step -> !there.contains(step.node()))
            .map(TransitionStep::number)
            .toList()
            .stream()
            .map(underWay::remove)
            .reduce(false, Boolean::logicalOr);
    if (lost) {
      go();
    }
  }
}
