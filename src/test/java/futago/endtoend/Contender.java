package futago.endtoend;

import java.time.Duration;

/// A high-availability product that runs PostgreSQL on two hosts.
interface Contender {
  /// Builds the cluster from scratch and starts it.
  void build() throws Exception;

  /// Starts the services that would start at boot, on a host that was just powered on.
  void boot(String host) throws Exception;

  /// Whether the cluster is healthy and ready for the next failure.
  boolean isHealthy() throws Exception;

  /// Waits until the cluster is healthy. A timeout includes the diagnostics.
  default void awaitHealthy() throws Exception {
    awaitCondition("healthy", this::isHealthy);
  }

  /// Waits for a condition that normally holds within a minute.
  default void awaitCondition(String what, LabCluster.Check check) throws Exception {
    try {
      LabCluster.await(what, Duration.ofMinutes(4), check);
    } catch (AssertionError e) {
      throw new AssertionError(evidence(), e);
    }
  }

  /// Returns diagnostics that explain why the cluster is not healthy.
  String evidence() throws Exception;

  /// Returns the name of the active host.
  String active() throws Exception;

  /// Performs a planned switchover, as an administrator would.
  void switchOver() throws Exception;

  /// Returns the client address: one address, or a comma-separated list of all hosts.
  String address();

  /// Returns the data directory on the active host.
  String dataDirectory();
}
