package futago.operation.update;

import futago.cluster.model.Finding;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a node's past has left behind that affects an update.
///
/// @param clusterVersions the installed versions of PostgreSQL, Pacemaker, Corosync and DRBD, by
///   package
/// @param rejectedKernels the kernel releases that lack the cluster's DRBD module
/// @param obstacles why an update must not begin
public record HostState(
    Map<String, String> clusterVersions, List<String> rejectedKernels, List<Finding> obstacles) {

  static final String OTHER_RELEASE = "updates.refused.source";
  static final String RELEASE_UPGRADE = "updates.refused.release-upgrade";

  public HostState {
    clusterVersions = Map.copyOf(clusterVersions);
    rejectedKernels = List.copyOf(rejectedKernels);
    obstacles = List.copyOf(obstacles);
  }

  static HostState parse(String node, SurveyOutput survey) {
    Stream<Finding> otherReleases =
        survey
            .records("other-release", 2)
            .distinct()
            .map(words -> Finding.of(OTHER_RELEASE, node, words.get(0), words.get(1)));
    Stream<Finding> releaseUpgrade =
        survey.has("release-upgrade")
            ? Stream.of(Finding.of(RELEASE_UPGRADE, node))
            : Stream.empty();
    return new HostState(
        survey
            .records("installed", 2)
            .collect(Collectors.toMap(words -> words.get(0), words -> words.get(1))),
        survey.values("rejected-kernel").toList(),
        Stream.of(releaseUpgrade, otherReleases, fullBoot(node, survey).stream())
            .flatMap(each -> each)
            .toList());
  }

  static Optional<Finding> fullBoot(String node, SurveyOutput survey) {
    return survey.records("boot-full", 2).findFirst().map(words -> fullBoot(node, words));
  }

  private static Finding fullBoot(String node, List<String> words) {
    String removable = String.join(" ", words.subList(2, words.size()));
    return Finding.of(
        removable.isEmpty() ? "updates.refused.boot-small" : "updates.refused.boot-full",
        node,
        words.get(0),
        words.get(1),
        removable);
  }
}
