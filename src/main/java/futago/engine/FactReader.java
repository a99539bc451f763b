package futago.engine;

import futago.command.Action;
import futago.command.EditFile;
import futago.command.Facts;
import futago.command.FileScripts;
import futago.command.OnlyIf;
import futago.command.Probe;
import futago.command.Reboot;
import futago.command.Run;
import futago.command.WaitFor;
import futago.command.WriteFile;
import futago.remote.ProbeRunner;
import futago.remote.RemoteException;
import futago.spec.NodeSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Runs all probes of several steps on a node in one round trip.
record FactReader(Plan plan, RunContext context) {
  /// Runs the probes of these steps on a node, including those for the files that the steps write
  /// or edit there.
  ///
  /// @throws StepFailedException attributed to the first step, if the node cannot be probed
  Facts read(List<Step> steps, NodeSpec node) throws StepFailedException, InterruptedException {
    var probes = new LinkedHashMap<String, Probe>();
    for (Step step : steps) {
      probesOf(plan, step, node)
          .forEach(
              probe -> {
                Probe other = probes.putIfAbsent(probe.name(), probe);
                if (other != null && !other.equals(probe)) {
                  throw new IllegalStateException("two questions are named " + probe.name());
                }
              });
    }
    StepId first = steps.getFirst().id();
    try {
      return ProbeRunner.run(List.copyOf(probes.values()), context.remote(node));
    } catch (RemoteException e) {
      throw context.failures().remote(first, node.name(), Optional.empty(), "", e);
    } catch (ProbeRunner.NotAnsweredException e) {
      throw context.failures().probing(first, node.name(), e.result());
    }
  }

  /// Returns all probes that a step needs on a node.
  static Stream<Probe> probesOf(Plan plan, Step step, NodeSpec node) {
    if (!plan.hostsOf(List.of(step)).contains(node)) {
      return Stream.empty();
    }
    Stream<Probe> files =
        plan.nodesOf(step).contains(node)
            ? step.actions(node).stream().flatMap(FactReader::probesOf)
            : Stream.empty();
    return Stream.concat(step.probes(node).stream(), files);
  }

  private static Stream<Probe> probesOf(Action action) {
    return switch (action) {
      case WriteFile file -> Stream.of(FileScripts.stateOf(file));
      case EditFile file -> Stream.of(FileScripts.stateOf(file));
      case OnlyIf onlyIf -> onlyIf.then().stream().flatMap(FactReader::probesOf);
      case Run _, WaitFor _, Reboot _ -> Stream.empty();
    };
  }
}
