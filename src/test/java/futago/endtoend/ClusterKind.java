package futago.endtoend;

import static futago.endtoend.LabProtection.FENCING;
import static futago.endtoend.LabProtection.NETWORK;
import static futago.endtoend.LabProtection.WITNESS;

import java.util.List;

/// The clusters from which lab tests start.
enum ClusterKind {
  /// Two nodes without a cluster, for tests of the installation itself.
  BLANK,
  UNPROTECTED,
  /// An unprotected cluster with backups to a [LabNas].
  BACKUPS,
  FENCED,
  WITNESSED,
  /// See [FaultLab].
  FAULTS,
  /// See [RecommendedCluster].
  RECOMMENDED,
  /// The recommended cluster, with fence devices and a replication network.
  RECOMMENDED_FENCED;

  /// The kind from which this one is built.
  ClusterKind base() {
    return switch (this) {
      case BACKUPS, FENCED, WITNESSED -> UNPROTECTED;
      case BLANK, UNPROTECTED, FAULTS, RECOMMENDED, RECOMMENDED_FENCED -> BLANK;
    };
  }

  List<LabProtection> protection() {
    return switch (this) {
      case BLANK, UNPROTECTED, BACKUPS -> List.of();
      case FAULTS -> List.of(NETWORK);
      case FENCED -> List.of(NETWORK, FENCING);
      case WITNESSED -> List.of(NETWORK, WITNESS);
      case RECOMMENDED -> List.of(WITNESS);
      case RECOMMENDED_FENCED -> List.of(NETWORK, FENCING, WITNESS);
    };
  }

  /// Turns a running lab of the base kind into this kind.
  void build(LabCluster cluster) throws Exception {
    switch (this) {
      case BLANK -> {}
      case UNPROTECTED, FENCED -> cluster.build(cluster.spec(), LabCluster.PASSWORDS);
      case WITNESSED -> {
        cluster.lab().addWitness();
        cluster.build(cluster.spec(), LabCluster.PASSWORDS);
      }
      case BACKUPS -> {
        var nas = new LabNas(cluster);
        nas.setUp();
        cluster.build(nas.spec(LabNas.DIRECTORY), LabNas.environment(LabNas.KEY));
      }
      case FAULTS -> FaultLab.build(cluster);
      case RECOMMENDED, RECOMMENDED_FENCED -> RecommendedCluster.build(cluster);
    }
  }
}
