package futago.cli.operations;

import futago.cli.ask.LoginPrompts;
import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.plan.CliSite;
import futago.cluster.reading.ClusterNodes;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Opens the connections for backup commands. One node may be unreachable, because backups are
/// needed most when a node is lost.
final class BackupNodes {
  private final LoginPrompts questions;
  private final ClusterNodes nodes;
  private final Map<String, RemoteException> failed = new LinkedHashMap<>();

  /// Connects to both nodes.
  ///
  /// @throws CliFailure on any failure other than a single unreachable node
  BackupNodes(Cli cli, ClusterSpec spec, boolean acceptHostKeys)
      throws CliFailure, InterruptedException {
    this.questions = new LoginPrompts(cli, acceptHostKeys);
    ClusterNodes onDemand = questions.connectOnDemand(spec);
    for (NodeSpec node : spec.nodes()) {
      try {
        onDemand.get(node.name());
      } catch (RemoteException e) {
        failed.put(node.name(), e);
      }
    }
    if (failed.size() == spec.nodes().size()
        || failed.values().stream()
            .anyMatch(each -> each.kind() != RemoteException.Kind.UNREACHABLE)) {
      onDemand.close();
      requireBoth();
    }
    failed.values().forEach(onDemand::giveUp);
    this.nodes = onDemand;
  }

  /// Returns the connections, which the caller must close.
  ClusterNodes connections() {
    return nodes;
  }

  boolean hasBoth() {
    return failed.isEmpty();
  }

  void requireBoth() throws CliFailure {
    if (!hasBoth()) {
      throw CliSite.failure(List.copyOf(failed.values()), questions);
    }
  }
}
