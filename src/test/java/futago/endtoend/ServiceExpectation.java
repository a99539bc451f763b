package futago.endtoend;

import futago.endtoend.FaultSchedule.Step;
import java.time.Duration;
import java.util.List;

/// Says when the database must serve during a round of faults: whenever a current copy and a second
/// machine are up, and when the active node has had time to prepare for being alone.
///
/// @param active the node that was active when the round began
/// @param steps the round's steps so far
record ServiceExpectation(String active, String standby, List<Step> steps) {
  /// The 30 s after which the active node no longer needs the witness, and a margin.
  static final Duration SETTLING_TIME = Duration.ofSeconds(40);

  /// What depends on the faults' timing, and is therefore read from the machines.
  interface Copies {
    /// Whether the record names the node, its disk is complete and not marked as outdated, and it
    /// has not promised to stay a standby. This is asked only about a node that runs and reaches
    /// the witness.
    boolean mayClaim(String node) throws Exception;
  }

  boolean mustServe(Copies copies) throws Exception {
    if (steps.stream().anyMatch(step -> step.fault().stallsTheCluster())
        && steps.stream().anyMatch(step -> interruptsReplication(step.fault()))) {
      // Without fencing, nothing replaces the decisions of a stalled Pacemaker or Corosync.
      return false;
    }
    if (current().stream().noneMatch(this::interruptsReplication) || isPreparedToBeAlone()) {
      return true;
    }
    for (String node : List.of(active, standby)) {
      if (runsWithTheWitness(node) && copies.mayClaim(node)) {
        return true;
      }
    }
    return false;
  }

  private List<RandomFault> current() {
    List<RandomFault> ended =
        steps.stream().filter(step -> !step.begins()).map(Step::fault).toList();
    return steps.stream().map(Step::fault).filter(fault -> !ended.contains(fault)).toList();
  }

  private boolean interruptsReplication(RandomFault fault) {
    return fault.stops(active) || cutsOffTheStandby(fault);
  }

  private boolean cutsOffTheStandby(RandomFault fault) {
    return fault.stops(standby) || fault.separatesTheNodes();
  }

  private boolean runsWithTheWitness(String node) {
    return current().stream()
        .noneMatch(fault -> fault.stops(node) || fault.takesTheWitnessFrom(node));
  }

  /// The active node has lost the standby and the witness, in either order, but not at once.
  private boolean isPreparedToBeAlone() {
    if (steps.size() != 2 || steps.getFirst().delay().compareTo(SETTLING_TIME) < 0) {
      return false;
    }
    RandomFault first = steps.getFirst().fault();
    RandomFault second = steps.getLast().fault();
    return (cutsOffTheStandby(first) && second.takesTheWitnessFrom(active))
        || (makesTheStandbyPromise(first) && cutsOffTheStandby(second));
  }

  private boolean makesTheStandbyPromise(RandomFault fault) {
    return fault.takesTheWitnessFrom(standby) && fault.kind() != RandomFault.Kind.QNETD_STALL;
  }
}
