package futago.simulated;

import futago.command.Secret;
import futago.spec.ClusterSpec;
import futago.spec.PlatformName;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.ServiceLoader;

/// Two hosts that exist only in this program, freshly installed, with an SSH server each on
/// loopback: what a cluster can be built on without any machine but this one.
public interface SimulatedHosts extends AutoCloseable {
  /// Makes such hosts: what the simulator's jar provides.
  interface Starter {
    /// As [SimulatedHosts#start].
    SimulatedHosts start(PlatformName platform, double speed);
  }

  /// Starts the talk's two nodes.
  ///
  /// @param platform what they run
  /// @param speed how many of their seconds go by in a real one; 1 for real time
  /// @throws IllegalStateException if the simulator's jar is not there
  static SimulatedHosts start(PlatformName platform, double speed) {
    return ServiceLoader.load(Starter.class)
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("lib/ lacks the jar of the simulated hosts"))
        .start(platform, speed);
  }

  /// The spec of the cluster that can be built on them, with which they are reached.
  ClusterSpec spec();

  /// Root's password on both.
  Secret password();

  /// The fingerprint of the key by which a node's SSH server is known: `SHA256:…`.
  String fingerprint(String node);

  /// The nodes' time.
  Clock clock();

  /// How many of the nodes' seconds go by in a real one.
  double speed();

  /// Lets so many go by from now on.
  void speed(double speed);

  /// Waits as long as the given time takes on the nodes.
  void sleep(Duration time) throws InterruptedException;

  /// Takes a node's power away, without a word to anybody.
  void powerOff(String node);

  /// Switches a node on; it boots, and can be logged in to meanwhile.
  void powerOn(String node);

  /// Whether a node has power.
  boolean isOn(String node);

  /// Cuts the nodes off from each other. Both can still be logged in to.
  void cutLink();

  /// Puts the link together again.
  void mendLink();

  /// A client of the database behind the virtual IP, logged in as `postgres`, on a computer of its
  /// own in the nodes' network.
  ///
  /// @param password the role's
  /// @throws RefusedException if there is no database to be had now
  SimulatedClient client(Secret password) throws RefusedException, InterruptedException;

  /// What was called on either node and is not modelled.
  List<String> unknownCommands();

  /// Ends their world: nobody can log in any more, and nothing happens by itself.
  @Override
  void close();
}
