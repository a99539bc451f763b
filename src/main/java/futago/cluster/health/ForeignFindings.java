package futago.cluster.health;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.Service;
import java.util.ArrayList;
import java.util.List;

/// Findings that apply only to a cluster that Futago did not build.
final class ForeignFindings {
  private ForeignFindings() {}

  static List<Finding> of(ClusterStatus status, Service service) {
    var findings = new ArrayList<Finding>();
    if (service.builtByFutago()) {
      return findings;
    }
    if (!service.hasDatabase()) {
      findings.add(Finding.of("cluster.finding.database-untold", status.virtualIpInSpec()));
    } else if (status.groupOn().isEmpty() && service.group().isEmpty()) {
      findings.add(
          Finding.of(
              Finding.Kind.TRANSITIONAL, "cluster.finding.database-stopped", service.database()));
    }
    if (status.groupOn().isPresent() && !status.groupOn().equals(status.virtualIpOn())) {
      findings.add(
          Finding.of(
              "cluster.finding.address-elsewhere", status.virtualIp(), status.groupOn().get()));
    }
    if (!status.hasDrbd()) {
      findings.add(Finding.of("cluster.finding.no-drbd"));
    }
    return findings;
  }
}
