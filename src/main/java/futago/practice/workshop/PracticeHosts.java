package futago.practice.workshop;

import futago.cluster.reading.ClusterNodes;
import futago.command.Secret;
import futago.operation.drill.DrillEnvironment;
import futago.spec.ClusterSpec;
import java.util.Optional;

/// Hosts that exist to be broken: those of a simulation or of the practice lab. The methods block.
public interface PracticeHosts extends AutoCloseable {
  /// The cluster with every protection for which the hosts have the equipment.
  ClusterSpec equippedSpec();

  /// The password of the application's database role.
  Secret databasePassword();

  /// Powers a node on, or cuts its power without a shutdown.
  void power(String node, boolean on) throws PracticeException, InterruptedException;

  boolean isOn(String node);

  /// Cuts the given networks between the nodes and reconnects the others.
  void cut(NetworkCut cut) throws PracticeException, InterruptedException;

  /// Returns the environment for downtime measurements and drills.
  DrillEnvironment drillEnvironment(ClusterSpec spec, ClusterNodes nodes);

  /// Returns the guest book, if the database cannot be reached with a real client.
  default Optional<GuestBook> simulatedGuestBook() {
    return Optional.empty();
  }

  /// Returns the inbox that receives the cluster's alerts, if there is one.
  default Optional<AlertInbox> inbox() {
    return Optional.empty();
  }

  /// Returns the server to import from, if the hosts are real.
  default Optional<OldServer> oldServer() {
    return Optional.empty();
  }

  /// Shuts the hosts down.
  @Override
  void close();
}
