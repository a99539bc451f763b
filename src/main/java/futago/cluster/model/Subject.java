package futago.cluster.model;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/// What a finding is about.
///
/// @param node the node; empty if it concerns the whole cluster
public record Subject(Topic topic, String node) {
  public static final Subject OTHER = new Subject(Topic.OTHER, "");

  /// Returns every subject in a cluster of these nodes.
  public static List<Subject> all(Collection<String> nodes) {
    return Stream.of(Topic.values())
        .flatMap(topic ->
            (topic.isPerNode() ? nodes.stream() : Stream.of(""))
                .map(node -> new Subject(topic, node)))
        .toList();
  }

  /// Returns the subject of a problem that `futago-alert` has found.
  public static Subject ofProblem(String problem, Collection<String> nodes) {
    return all(nodes).stream()
        .filter(subject -> problem.matches(subject.pattern()))
        .findFirst()
        .orElse(OTHER);
  }

  public String problem() {
    return topic.problemOf(node);
  }

  /// A regular expression for the names of its problems.
  public String pattern() {
    return problem().replace(".", "[.]").replace("*", "[a-z-]+");
  }

  /// Whether a finding about the other subject follows from one about this. A fault of one node
  /// explains nothing about its peer.
  public boolean explains(Subject other, boolean hasBackupsOnWitness) {
    return topic.consequences(hasBackupsOnWitness).contains(other.topic)
        && (node.isEmpty() || other.node.isEmpty() || node.equals(other.node));
  }
}
