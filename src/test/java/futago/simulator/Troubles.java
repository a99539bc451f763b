package futago.simulator;

import futago.simulator.machine.Faults;
import futago.simulator.machine.Machine;
import futago.simulator.machine.SimProcess;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;

/// Injects faults into the programs that Futago calls on simulated nodes. Programs that the cluster
/// itself calls are not affected.
final class Troubles {
  private Troubles() {}

  /// The ways in which a program can fail.
  enum Trouble {
    MISSING,
    NO,
    BROKEN,
    REFUSED,
    KILLED,
    SILENT,
    CONFUSED,
    HANGING;

    private Faults.Effect effect() {
      return switch (this) {
        case MISSING -> new Faults.Fail(127, "not found");
        case NO -> new Faults.Fail(1, "");
        case BROKEN -> new Faults.Fail(2, "it does not work");
        case REFUSED -> new Faults.Fail(126, "Permission denied");
        case KILLED -> new Faults.Fail(137, "");
        case SILENT -> new Faults.Say("");
        // The leading `#` makes this a comment if the output is run as a script.
        case CONFUSED -> new Faults.Say("#?!\n");
        case HANGING -> new Faults.Hang();
      };
    }
  }

  /// An operation or assertion that can throw.
  interface State {
    void holds() throws Exception;
  }

  /// Makes a program fail on all nodes.
  ///
  /// @return the actions that remove the faults
  static List<Runnable> begin(SimulatedCluster cluster, String program, Trouble trouble) {
    return machines(cluster)
        .<Runnable>map(machine -> {
          Faults.Fault fault =
              machine
                  .faults()
                  .addTo(
                      process -> isOurs(process) && process.argv().getFirst().equals(program),
                      trouble.effect());
          return () -> machine.faults().remove(fault);
        })
        .toList();
  }

  /// Runs `what` and returns the programs that Futago called meanwhile, except for shells.
  static Set<String> calledBy(SimulatedCluster cluster, State what) throws Exception {
    var programs = new ConcurrentSkipListSet<String>();
    List<Runnable> undo =
        machines(cluster)
            .<Runnable>map(machine -> {
              Faults.Fault fault =
                  machine.faults().addTo(process -> note(process, programs), new Faults.Hang());
              return () -> machine.faults().remove(fault);
            })
            .toList();
    what.holds();
    undo.forEach(Runnable::run);
    programs.removeAll(Set.of("sh", "bash"));
    return programs;
  }

  private static boolean note(SimProcess process, Set<String> programs) {
    if (isOurs(process)) {
      programs.add(process.argv().getFirst());
    }
    return false;
  }

  static Stream<Machine> machines(SimulatedCluster cluster) {
    return Stream.of("alice", "bob").map(cluster.simulation::machine);
  }

  /// Returns whether the process was started over SSH rather than by the cluster's resource agents.
  private static boolean isOurs(SimProcess process) {
    SimProcess first = process;
    while (first.parent().isPresent()) {
      first = first.parent().get();
    }
    return !first.argv().getFirst().startsWith("/usr/l");
  }
}
