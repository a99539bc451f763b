package futago.operation.update;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.operation.ClusterContext;
import futago.operation.NodeSurvey;
import futago.remote.RemoteException;
import futago.spec.NodeSpec;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/// The result of simulating the upgrade to Debian 13 on a node.
///
/// @param notes what the user should know before confirming
public record ReleaseSurvey(List<Finding> obstacles, List<Message> notes) {

  public ReleaseSurvey {
    obstacles = List.copyOf(obstacles);
    notes = List.copyOf(notes);
  }

  /// Surveys the nodes that still run Debian 12. This only fills a cache of package lists.
  public static ReleaseSurvey take(
      ClusterContext cluster, ClusterStatus status, List<NodeSpec> nodes)
      throws RemoteException, InterruptedException {
    var script = new ReleaseScript(UpdateScript.of(cluster.spec(), status));
    SequencedMap<NodeSpec, String> outputs =
        NodeSurvey.run(
            cluster,
            node -> nodes.contains(node) ? script.survey() : script.state(),
            "release.survey-failed");
    List<ReleaseSurvey> each =
        nodes.stream().map(node -> parse(node.name(), outputs.get(node))).toList();
    return new ReleaseSurvey(
        each.stream().flatMap(survey -> survey.obstacles.stream()).toList(),
        each.stream().flatMap(survey -> survey.notes.stream()).toList());
  }

  static ReleaseSurvey parse(String node, String output) {
    var survey = new SurveyOutput(output.lines().toList());
    return new ReleaseSurvey(obstacles(node, survey), notes(node, survey));
  }

  private static List<Finding> obstacles(String node, SurveyOutput survey) {
    var found = new ArrayList<Finding>();
    if (survey.has("architecture i386")) {
      found.add(Finding.of("release.obstacle.architecture", node));
    }
    if (survey.has("interrupted")) {
      found.add(Finding.of("release.obstacle.interrupted", node));
    }
    if (survey.has("no-source")) {
      found.add(Finding.of("release.obstacle.no-source", node));
    }
    joined(survey.values("held"))
        .ifPresent(names -> found.add(Finding.of("release.obstacle.held", node, names)));
    joined(survey.values("stale"))
        .ifPresent(names -> found.add(Finding.of("release.obstacle.stale", node, names)));
    joined(survey.values("dropped"))
        .ifPresent(names -> found.add(Finding.of("release.obstacle.dropped", node, names)));
    joined(survey.values("needed"))
        .ifPresent(names -> found.add(Finding.of("release.obstacle.removed", node, names)));
    survey
        .values("source")
        .forEach(error -> found.add(Finding.of("release.obstacle.source", node, error)));
    survey
        .values("unresolved")
        .forEach(error -> found.add(Finding.of("release.obstacle.unresolved", node, error)));
    survey
        .records("space", 3)
        .map(words ->
            Finding.of("release.obstacle.space", node, words.get(0), words.get(1), words.get(2)))
        .forEach(found::add);
    HostState.fullBoot(node, survey).ifPresent(found::add);
    return found;
  }

  /// Many libraries only change their names, so their removal is not worth reporting.
  private static List<Message> notes(String node, SurveyOutput survey) {
    var notes = new ArrayList<Message>();
    survey
        .values("packages")
        .map(count ->
            Message.of(
                "release.note.packages",
                node,
                count,
                survey.values("download").findFirst().orElse("0")))
        .forEach(notes::add);
    joined(survey.values("removed").filter(name -> !name.startsWith("lib")))
        .ifPresent(names -> notes.add(Message.of("release.note.removed", node, names)));
    joined(survey.values("weak-key"))
        .ifPresent(files -> notes.add(Message.of("release.note.weak-key", node, files)));
    if (survey.has("plpython")) {
      notes.add(Message.of("release.note.plpython", node));
    }
    return notes;
  }

  private static Optional<String> joined(Stream<String> names) {
    return names.reduce((one, other) -> one + ", " + other);
  }
}
