package futago.engine;

import futago.command.Action;
import futago.command.EditFile;
import futago.command.Facts;
import futago.command.FileInventory;
import futago.command.FileScripts;
import futago.command.OnlyIf;
import futago.command.Probe;
import futago.command.Reboot;
import futago.command.Run;
import futago.command.WaitFor;
import futago.command.WriteFile;
import futago.remote.ProbeRunner;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.spec.NodeSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Runs all probes of several steps on a node, normally in one round trip.
record FactReader(Plan plan, RunContext context) {
  /// For fewer files, a [FileInventory] saves too little.
  private static final int SMALLEST_INVENTORY = 5;

  /// Runs the probes of these steps on a node, including those for the files that the steps write
  /// or edit there.
  ///
  /// @param known answers that are still valid; their probes are not run again
  /// @return the known answers and the new ones
  /// @throws StepFailedException attributed to the first step, if the node cannot be probed
  Facts read(List<Step> steps, NodeSpec node, Facts known)
      throws StepFailedException, InterruptedException {
    List<Probe> probes =
        distinctProbes(steps, node).stream().filter(probe -> !known.isAnswered(probe)).toList();
    var inventory =
        new FileInventory(
            steps.stream()
                .flatMap(step -> comparedActions(plan, step, node))
                .filter(WriteFile.class::isInstance)
                .map(WriteFile.class::cast)
                .toList());
    StepId first = steps.getFirst().id();
    try {
      var answers = new HashMap<>(known.answers());
      answers.putAll(run(probes, inventory, context.remote(node)));
      return new Facts(node.name(), answers);
    } catch (RemoteException e) {
      throw context.failures().remote(first, node.name(), Optional.empty(), "", e);
    } catch (ProbeRunner.NotAnsweredException e) {
      throw context.failures().probing(first, node.name(), e.result());
    }
  }

  private Collection<Probe> distinctProbes(List<Step> steps, NodeSpec node) {
    var probes = new LinkedHashMap<String, Probe>();
    for (Probe probe : steps.stream().flatMap(step -> probesOf(plan, step, node)).toList()) {
      Probe other = probes.putIfAbsent(probe.name(), probe);
      if (other != null && !other.equals(probe)) {
        throw new IllegalStateException("two questions are named " + probe.name());
      }
    }
    return probes.values();
  }

  /// The probes of the inventory's files run only if the inventory does not answer them.
  private static Map<String, Facts.Answer> run(
      List<Probe> probes, FileInventory inventory, RemoteNode node)
      throws RemoteException, InterruptedException, ProbeRunner.NotAnsweredException {
    if (inventory.files().size() < SMALLEST_INVENTORY) {
      return ProbeRunner.run(probes, node).answers();
    }
    var batch = new ArrayList<>(probes);
    batch.removeAll(inventory.files().stream().map(FileScripts::stateOf).toList());
    batch.add(inventory.probe());
    Facts facts = ProbeRunner.run(batch, node);
    Facts.Answer listing = facts.of(inventory.probe());
    var answers = new HashMap<>(facts.answers());
    answers.putAll(inventory.answers(listing));
    List<Probe> remaining =
        probes.stream().filter(probe -> !answers.containsKey(probe.name())).toList();
    if (listing.status() == Facts.Answer.TIMED_OUT) {
      remaining.forEach(probe -> answers.put(probe.name(), listing));
    } else {
      answers.putAll(ProbeRunner.run(remaining, node).answers());
    }
    return answers;
  }

  /// Returns all probes that a step needs on a node.
  static Stream<Probe> probesOf(Plan plan, Step step, NodeSpec node) {
    if (!plan.hostsOf(List.of(step)).contains(node)) {
      return Stream.empty();
    }
    return Stream.concat(
        step.probes(node).stream(),
        comparedActions(plan, step, node).flatMap(FactReader::probesOf));
  }

  private static Stream<Probe> probesOf(Action action) {
    return switch (action) {
      case WriteFile file -> Stream.of(FileScripts.stateOf(file));
      case EditFile file -> Stream.of(FileScripts.stateOf(file));
      case OnlyIf onlyIf -> onlyIf.then().stream().flatMap(FactReader::probesOf);
      case Run _, WaitFor _, Reboot _ -> Stream.empty();
    };
  }

  private static Stream<Action> comparedActions(Plan plan, Step step, NodeSpec node) {
    return step.comparesFiles() && plan.nodesOf(step).contains(node)
        ? step.actions(node).stream()
        : Stream.empty();
  }
}
