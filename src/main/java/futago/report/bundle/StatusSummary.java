package futago.report.bundle;

import futago.cluster.health.ClusterHealth;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.FailedAction;
import futago.cluster.model.NodeReport;
import futago.cluster.model.PacemakerView;
import futago.local.FutagoVersion;
import java.util.ArrayList;
import java.util.List;

/// The cluster status without the exit reasons of Pacemaker, which can quote PostgreSQL's log.
final class StatusSummary {
  private StatusSummary() {}

  static List<String> of(ClusterStatus status, Anonymizer anonymizer) {
    ClusterHealth health = ClusterHealth.of(status);
    var lines = new ArrayList<String>();
    lines.add(
        "%s, clients: %s, active: %s"
            .formatted(health.overall(), status.clientAccess(), status.groupOn().orElse("none")));
    health.findings().forEach(finding -> lines.add(anonymizer.message(finding.what())));
    for (NodeReport node : status.nodes()) {
      lines.add(
          "%s: Pacemaker %s, configured by Futago %s"
              .formatted(
                  node.node(),
                  node.pacemaker(),
                  node.futagoVersion().map(FutagoVersion::toString).orElse("?")));
    }
    status.pacemaker().ifPresent(view -> lines.addAll(of(view)));
    return lines;
  }

  private static List<String> of(PacemakerView view) {
    var lines = new ArrayList<String>();
    view.nodes().forEach(node -> lines.add(node.name() + ": " + node.condition()));
    view.primitives()
        .forEach(resource ->
            lines.add("%s: %s %s".formatted(resource.id(), resource.role(), resource.nodes())));
    for (FailedAction failed : view.failedActions()) {
      lines.add(
          "%s of %s failed on %s with status %d at %s"
              .formatted(
                  failed.operation(),
                  failed.resource(),
                  failed.node(),
                  failed.exitCode(),
                  failed.when()));
    }
    return lines;
  }
}
