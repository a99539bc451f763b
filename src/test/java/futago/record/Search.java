package futago.record;

import futago.record.Turn.Kind;
import futago.record.Turn.Step;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.IntStream;

/// Visits every state of a scenario, breadth first, and checks safety and liveness.
///
/// Safety: no stale copy can acknowledge a write. That also rules out two nodes that acknowledge
/// writes, because the first write of either one makes the other stale.
///
/// Liveness: if a current copy and a second machine are up, steps without a fault and without the
/// third machine lead to a current copy that acknowledges writes.
final class Search {
  /// The maps have a shortest trace for each exception that was the only one to explain a state.
  record Result(
      Optional<String> violation, Map<Loss, String> losses, Map<Outage, String> outages) {}

  private record Visit(int number, Visit previous, int node, String text) {
    String trace() {
      return previous == null ? "" : previous.trace() + "\n  " + "AB".charAt(node) + " " + text;
    }
  }

  private record Pending(Visit visit, World world) {}

  /// A state that must lead to service, unless it has `excuses`.
  private record Duty(Visit visit, List<Outage> excuses) {}

  /// The steps and the duties for one choice of the second machine.
  private record Recovery(boolean witnessAnswers, IntStream.Builder edges, List<Duty> duties) {
    Recovery(boolean witnessAnswers) {
      this(witnessAnswers, IntStream.builder(), new ArrayList<>());
    }

    boolean allows(Kind kind) {
      return kind == Kind.LOCAL || kind == (witnessAnswers ? Kind.ANSWER : Kind.SILENCE);
    }
  }

  private final Scenario scenario;
  private final Mutation mutation;
  private final Map<World.Key, Visit> visits = new HashMap<>();
  private final Queue<Pending> queue = new ArrayDeque<>();
  private final BitSet serving = new BitSet();
  private final List<Recovery> recoveries = List.of(new Recovery(true), new Recovery(false));
  private final Map<Loss, String> losses = new EnumMap<>(Loss.class);
  private final Map<Outage, String> outages = new EnumMap<>(Outage.class);
  private String violation;

  private Search(Scenario scenario, Mutation mutation) {
    this.scenario = scenario;
    this.mutation = mutation;
  }

  /// Stops at the first violation.
  static Result run(Scenario scenario, Mutation mutation) {
    var search = new Search(scenario, mutation);
    search.reach(null, new Step(Kind.CHANCE, 0, "", World.healthy(scenario)));
    while (search.violation == null && !search.queue.isEmpty()) {
      Pending next = search.queue.remove();
      search.expand(next.visit(), next.world());
    }
    search.recoveries.forEach(search::checkLiveness);
    return new Result(Optional.ofNullable(search.violation), search.losses, search.outages);
  }

  private Visit reach(Visit previous, Step step) {
    return visits.computeIfAbsent(
        step.result().key(),
        _ -> {
          var visit = new Visit(visits.size(), previous, step.node(), step.text());
          queue.add(new Pending(visit, step.result()));
          return visit;
        });
  }

  private void expand(Visit visit, World world) {
    for (Node node : world.nodes) {
      if (world.canAcknowledge(node)) {
        serving.set(visit.number());
        if (node.disk.stale) {
          checkLoss(visit, world, node);
          // No copy is current after a loss, except the one that the owner has chosen.
          if (node.disk.incident != Disk.Incident.ABANDONED) {
            return;
          }
          serving.set(visit.number(), world.canAcknowledge(world.peerOf(node)));
        }
      }
    }
    recoveries.forEach(recovery -> noteDuty(recovery, visit, world));
    for (Step step : stepsFrom(world)) {
      Visit next = reach(visit, step);
      for (Recovery recovery : recoveries) {
        if (recovery.allows(step.kind()) && !serving.get(visit.number())) {
          recovery.edges().add(visit.number()).add(next.number());
        }
      }
    }
  }

  private List<Step> stepsFrom(World world) {
    var steps = new ArrayList<Step>();
    for (Node node : world.nodes) {
      var turn = new Turn(scenario, mutation, world, node, steps);
      if (node.up) {
        DrbdSteps.addTo(turn);
        HandlerSteps.addTo(turn);
        ServiceSteps.addTo(turn);
        ReportSteps.addTo(turn);
        PromiseSteps.addTo(turn);
      }
      WitnessSteps.addTo(turn);
      FaultSteps.addTo(turn);
      RollbackSteps.addTo(turn);
    }
    return steps;
  }

  private void checkLoss(Visit visit, World world, Node stale) {
    List<Loss> excuses =
        Arrays.stream(Loss.values()).filter(loss -> loss.explains(world, stale)).toList();
    judge("A stale copy can acknowledge a write after:", visit, excuses, losses);
  }

  private void noteDuty(Recovery recovery, Visit visit, World world) {
    boolean answers = recovery.witnessAnswers();
    boolean hasSecondMachine =
        answers || (world.witnessIsUnreliable && world.nodes[0].up && world.nodes[1].up);
    if (!hasSecondMachine || serving.get(visit.number())) {
      return;
    }
    for (Node node : world.nodes) {
      if (node.hasCurrentCopy()) {
        var excuses = new ArrayList<Outage>();
        for (Outage outage : Outage.values()) {
          if (outage.explains(world, node, answers)) {
            excuses.add(outage);
          }
        }
        recovery.duties().add(new Duty(visit, List.copyOf(excuses)));
      }
    }
  }

  private void checkLiveness(Recovery recovery) {
    int[] edges = recovery.edges().build().toArray();
    BitSet recovers = (BitSet) serving.clone();
    int known;
    do {
      known = recovers.cardinality();
      for (int i = edges.length - 2; i >= 0; i -= 2) {
        if (recovers.get(edges[i + 1])) {
          recovers.set(edges[i]);
        }
      }
    } while (recovers.cardinality() > known);
    String problem =
        "A current copy cannot serve with %s after:"
            .formatted(recovery.witnessAnswers() ? "the witness" : "its peer");
    for (Duty duty : recovery.duties()) {
      if (violation == null && !recovers.get(duty.visit().number())) {
        judge(problem, duty.visit(), duty.excuses(), outages);
      }
    }
  }

  private <T> void judge(String problem, Visit visit, List<T> excuses, Map<T, String> needed) {
    if (excuses.isEmpty()) {
      violation = problem + visit.trace();
    } else if (excuses.size() == 1) {
      needed.computeIfAbsent(excuses.getFirst(), _ -> visit.trace());
    }
  }
}
