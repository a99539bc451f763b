package futago.cluster.health;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.local.FutagoVersion;
import java.util.Optional;
import java.util.stream.Stream;

/// Compares this Futago with the one that has configured the nodes. Like [EndOfSupport], the result
/// does not affect the cluster's health.
public final class VersionNotice {
  private VersionNotice() {}

  /// Returns a notice if the versions differ.
  public static Optional<Finding> of(ClusterStatus status) {
    return ofNewerCluster(status)
        .or(() ->
            versions(status)
                .filter(FutagoVersion.CURRENT::isNewerThan)
                .filter(_ -> status.isManagedWithCorosync())
                .findFirst()
                .map(version ->
                    Finding.of(
                        "cluster.version.older",
                        version.toString(),
                        FutagoVersion.CURRENT.toString())));
  }

  /// Returns why this Futago must not configure the nodes, if a later one has done so.
  public static Optional<Finding> ofNewerCluster(ClusterStatus status) {
    return ofNewerCluster(versions(status));
  }

  public static Optional<Finding> ofNewerCluster(Stream<FutagoVersion> recorded) {
    return recorded
        .filter(version -> version.isNewerThan(FutagoVersion.CURRENT))
        .findFirst()
        .map(version ->
            Finding.of(
                "cluster.version.newer", version.toString(), FutagoVersion.CURRENT.toString()));
  }

  private static Stream<FutagoVersion> versions(ClusterStatus status) {
    return status.nodes().stream().flatMap(node -> node.futagoVersion().stream());
  }
}
