package futago.cluster.reading;

import futago.cluster.model.NodeReport;
import futago.cluster.model.PacemakerView;
import futago.platform.DrbdGenerations;
import futago.spec.PlatformName;
import java.time.Instant;
import java.util.Optional;

/// Everything that one node answered.
///
/// @param report what it says about itself
/// @param view what it says about the cluster, where Pacemaker runs
/// @param virtualIp the one that the cluster is configured to have
/// @param generations of its DRBD data, where DRBD is up
/// @param parted since when its DRBD misses the other one, where that is so and its kernel tells
/// @param unfenced whether its DRBD runs without what keeps old data from being promoted
/// @param locked whether somebody is working on it
/// @param platform what it runs, where that can be told
/// @param witness whether it has the witness's vote; empty where it does not count on one
/// @param backups what it has noted of them
/// @param alerts what their program says
record NodeAnswer(
    NodeReport report,
    Optional<PacemakerView> view,
    Optional<String> virtualIp,
    Optional<DrbdGenerations> generations,
    Optional<Instant> parted,
    boolean unfenced,
    boolean locked,
    Optional<PlatformName> platform,
    Optional<Boolean> witness,
    String backups,
    String alerts) {
  static NodeAnswer none(NodeReport report) {
    return new NodeAnswer(
        report,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        false,
        false,
        Optional.empty(),
        Optional.empty(),
        "",
        "");
  }
}
