package futago.practice.simulation;

import futago.command.Secret;
import futago.spec.ClusterSpec;
import futago.spec.ExampleSpec;
import futago.spec.PlatformName;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/// Two freshly installed hosts that are simulated in this process, each with an SSH server on
/// loopback. A cluster can be built on them without any other machine.
public interface SimulatedHosts extends AutoCloseable {
  /// The service interface that the simulator's JAR implements.
  interface Starter {
    /// See [SimulatedHosts#start].
    SimulatedHosts start(ClusterSpec spec, PlatformName platform, double speed);
  }

  /// Starts the two nodes of the 2014 talk.
  ///
  /// @param platform the platform to simulate
  /// @param speed simulated seconds per real second; 1 for real time
  /// @throws IllegalStateException if the simulator's JAR is missing
  static SimulatedHosts start(PlatformName platform, double speed) {
    return start(ExampleSpec.of(Optional.of(platform)), platform, speed);
  }

  /// Starts the hosts of a spec, with its replication network, fence devices and witness.
  static SimulatedHosts start(ClusterSpec spec, PlatformName platform, double speed) {
    return ServiceLoader.load(Starter.class)
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("lib/ lacks the jar of the simulated hosts"))
        .start(spec, platform, speed);
  }

  /// Returns a cluster spec for these hosts, including their connection settings.
  ClusterSpec spec();

  /// Returns the root password of both hosts.
  Secret password();

  /// Returns the fingerprint of a node's SSH host key, in the form `SHA256:…`.
  String fingerprint(String node);

  /// Returns the simulated clock.
  Clock clock();

  /// Returns the number of simulated seconds per real second.
  double speed();

  /// Sets the number of simulated seconds per real second.
  void speed(double speed);

  /// Sleeps for a duration of simulated time.
  void sleep(Duration time) throws InterruptedException;

  /// Cuts a node's power without a shutdown.
  void powerOff(String node);

  /// Powers a node on. It accepts logins while it is still booting.
  void powerOn(String node);

  /// Whether a node is powered on.
  boolean isOn(String node);

  /// Partitions the network between the nodes. Both stay reachable over SSH.
  void cutLink();

  /// Ends the network partition.
  void restoreLink();

  /// Cuts or restores only the link between the nodes' interfaces of this name.
  void cutInterface(String name, boolean cut);

  /// Like [#client], but reaches only this node. In a split brain, both have the virtual IP.
  SimulatedClient clientOf(String node, Secret password)
      throws RefusedException, InterruptedException;

  /// Connects as `postgres` to the database behind the virtual IP, from a separate host in the
  /// nodes' network.
  ///
  /// @param password the password of that role
  /// @throws RefusedException if the database is currently unavailable
  SimulatedClient client(Secret password) throws RefusedException, InterruptedException;

  /// Returns the commands that were run on either node but that the simulator does not model.
  List<String> unknownCommands();

  /// Stops the simulation, including its SSH servers and all background activity.
  @Override
  void close();
}
