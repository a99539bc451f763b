package futago.simulator;

import futago.cluster.reading.NodeAccess;
import futago.command.Run;
import futago.remote.CommandResult;
import futago.remote.MortalNode;
import futago.remote.OutputListener;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.simulator.machine.Faults;
import futago.spec.NodeSpec;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/// Simulates a Futago crash during a cluster action, as the nodes see it.
///
/// All connections drop at a chosen crash point: when one of Futago's scripts starts a program, or
/// before a command is sent. Running commands continue with nobody reading their output, and no
/// further command is sent.
final class SimulatedCrash implements AutoCloseable {
  /// A possible crash point, usually the start of a program.
  ///
  /// @param line the command line, with the parts that vary between runs masked
  /// @param time which occurrence of this command line it is, starting at 1
  record Moment(String line, int time) {
    /// A command line can contain a whole script.
    private static final int SHOWN_CHARACTERS = 200;

    @Override
    public String toString() {
      String lastLine = line.lines().reduce("", (_, last) -> last);
      return lastLine.substring(Math.max(0, lastLine.length() - SHOWN_CHARACTERS))
          + " ("
          + time
          + ")";
    }
  }

  /// Occurrences of a command that count as crash points. Later iterations of a polling loop add
  /// nothing new.
  private static final int OFTEN_ENOUGH = 2;

  private final SimulatedCluster cluster;
  private final Predicate<Moment> chooses;
  private final Map<String, Faults.Fault> faults = new HashMap<>();
  private final Map<String, Integer> times = new HashMap<>();
  private final Set<Moment> seen = new LinkedHashSet<>();
  private final List<RemoteNode> connections = new CopyOnWriteArrayList<>();
  private volatile Optional<Moment> died = Optional.empty();
  private volatile boolean armed;

  /// @param chooses decides at each crash point whether to crash
  SimulatedCrash(SimulatedCluster cluster, Predicate<Moment> chooses) {
    this.cluster = cluster;
    this.chooses = chooses;
    for (NodeSpec node : cluster.simulation.spec().nodes()) {
      faults.put(
          node.name(), cluster.simulation.faults(node.name()).add(this::comes, new Faults.Cut()));
    }
  }

  /// Enables crashing from now on.
  void arm() {
    armed = true;
  }

  /// Returns the point at which the crash happened, if any.
  Optional<Moment> moment() {
    return died;
  }

  boolean isDead() {
    return died.isPresent();
  }

  /// Returns the crash points reached so far, up to the crash.
  synchronized Set<Moment> seen() {
    return Set.copyOf(seen);
  }

  /// Registers a crash point. Callers also use this for events other than the start of a program.
  ///
  /// @return whether Futago crashes at this point
  synchronized boolean comes(String line) {
    if (!armed || died.isPresent() || line.startsWith("/usr/lib/ocf/")) {
      return false;
    }
    String same =
        line.replaceAll("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "ID")
            .replaceAll("\\b(alice|bob)\\b", "NODE")
            .replaceAll("\\d+", "N");
    var moment = new Moment(same, times.merge(same, 1, Integer::sum));
    if (moment.time() > OFTEN_ENOUGH) {
      return false;
    }
    seen.add(moment);
    if (!chooses.test(moment)) {
      return false;
    }
    died = Optional.of(moment);
    return true;
  }

  /// Returns access to a node whose connections fail after the crash.
  NodeAccess to(NodeSpec node) {
    return () -> {
      if (isDead()) {
        throw MortalNode.gone(node.name());
      }
      RemoteNode connection = cluster.connect(node);
      connections.add(connection);
      return new Connection(connection);
    };
  }

  /// Ends the thread that played Futago. It loses its connections first, because an interrupted
  /// thread would kill its running command, which a crashed process cannot do.
  void end(Thread futago) {
    connections.forEach(RemoteNode::close);
    futago.interrupt();
  }

  @Override
  public void close() {
    armed = false;
    faults.forEach((node, fault) -> cluster.simulation.faults(node).remove(fault));
  }

  private final class Connection extends MortalNode {
    Connection(RemoteNode node) {
      super(node);
    }

    @Override
    protected boolean isDead() {
      return SimulatedCrash.this.isDead();
    }

    @Override
    protected CommandResult send(Run run, OutputListener output)
        throws RemoteException, InterruptedException {
      if (comes("not sent: " + String.join(" ", run.argv()))) {
        throw gone(name());
      }
      return node.run(run, output);
    }
  }
}
