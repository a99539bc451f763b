package futago.operation.update;

import futago.cluster.model.ClusterStatus;
import futago.command.Run;
import futago.operation.ClusterContext;
import futago.operation.NodeSurvey;
import futago.remote.RemoteException;
import futago.spec.NodeSpec;
import java.util.List;
import java.util.Optional;

/// How far a node is on its way from Debian 12 to 13.
///
/// @param unverified whether Futago has begun to upgrade this node, and has not yet verified the
///   upgrade of the whole cluster
/// @param takenOut whether Futago might have put the node in standby mode
/// @param drbdSeries the major version of the loaded DRBD module
public record NodeRelease(
    NodeSpec node, Phase phase, boolean unverified, boolean takenOut, Optional<String> drbdSeries) {
  static final String OLD_VERSION = "12";
  static final String NEW_VERSION = "13";

  /// The phases of a node, in order.
  public enum Phase {
    /// Neither Debian 12 nor 13.
    UNSUPPORTED,
    OLD,
    /// The packages are partly installed, and the cluster software is blocked.
    INSTALLING,
    /// The node has yet to reboot, or to return to the cluster.
    INSTALLED,
    NEW
  }

  /// Reads the phase of both nodes, in the spec's order.
  public static List<NodeRelease> read(ClusterContext cluster, ClusterStatus status)
      throws RemoteException, InterruptedException {
    Run state = new ReleaseScript(UpdateScript.of(cluster.spec(), status)).state();
    return NodeSurvey.run(cluster, _ -> state, "release.survey-failed").entrySet().stream()
        .map(output -> parse(output.getKey(), output.getValue()))
        .toList();
  }

  static NodeRelease parse(NodeSpec node, String output) {
    var survey = new SurveyOutput(output.lines().toList());
    return new NodeRelease(
        node,
        phase(survey),
        survey.has("unverified"),
        survey.has("in-progress"),
        survey.values("drbd").findFirst());
  }

  /// `/etc/os-release` changes early in the installation, so the markers come first.
  private static Phase phase(SurveyOutput survey) {
    if (survey.has("started")) {
      return survey.has("installed") ? Phase.INSTALLED : Phase.INSTALLING;
    }
    if (survey.has("system debian " + OLD_VERSION)) {
      return Phase.OLD;
    }
    return survey.has("system debian " + NEW_VERSION) ? Phase.NEW : Phase.UNSUPPORTED;
  }

  public String name() {
    return node.name();
  }

  public boolean is(Phase other) {
    return phase == other;
  }

  /// Whether the upgrade of this node has begun and not finished.
  public boolean isUnderWay() {
    return is(Phase.INSTALLING) || is(Phase.INSTALLED);
  }
}
