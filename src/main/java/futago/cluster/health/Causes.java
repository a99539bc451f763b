package futago.cluster.health;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.Topic;
import futago.text.Message;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Reduces findings to their causes. A finding that another one explains becomes its detail.
final class Causes {
  private final List<Finding> findings;
  private final boolean hasBackupsOnWitness;

  private Causes(List<Finding> findings, boolean hasBackupsOnWitness) {
    this.findings = findings;
    this.hasBackupsOnWitness = hasBackupsOnWitness;
  }

  /// Returns the findings that nothing explains, in their order.
  static List<Finding> of(List<Finding> findings, ClusterStatus status) {
    var causes = new Causes(findings.stream().distinct().toList(), status.hasBackupsOnWitness());
    var consequences = new LinkedHashMap<Finding, List<Message>>();
    causes.findings.stream()
        .filter(finding -> causes.causeOf(finding).isEmpty())
        .forEach(root -> consequences.put(root, new ArrayList<>(root.details())));
    causes.findings.stream()
        .filter(finding -> !consequences.containsKey(finding))
        .forEach(finding -> consequences.get(causes.rootOf(finding)).add(finding.what()));
    return consequences.entrySet().stream()
        .map(root -> root.getKey().withDetails(root.getValue()))
        .toList();
  }

  private Finding rootOf(Finding finding) {
    return causeOf(finding).map(this::rootOf).orElse(finding);
  }

  /// Of several findings about one subject, the first stands for all.
  private Optional<Finding> causeOf(Finding effect) {
    Stream<Finding> same =
        findings.stream()
            .takeWhile(earlier -> !earlier.equals(effect))
            .filter(earlier -> earlier.subject().equals(effect.subject()))
            .filter(earlier -> !earlier.isAbout(Topic.OTHER) && !earlier.isAbout(Topic.MONITORING));
    Stream<Finding> explaining =
        findings.stream()
            .filter(cause -> cause.subject().explains(effect.subject(), hasBackupsOnWitness));
    return Stream.concat(explaining, same).findFirst();
  }
}
