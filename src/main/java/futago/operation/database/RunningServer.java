package futago.operation.database;

import futago.cluster.catalog.ActiveServer;
import futago.cluster.catalog.Catalog;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.NodeReport;
import futago.cluster.sql.QueryException;
import futago.command.Brief;
import futago.command.Run;
import futago.engine.Plan;
import futago.operation.ClusterContext;
import futago.operation.Proposal;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.util.List;
import java.util.stream.Stream;

/// The cluster as a [DatabaseOperation] finds it. The standby can be absent.
record RunningServer(ClusterContext cluster, ClusterStatus status, ActiveServer server) {

  ClusterSpec spec() {
    return cluster.spec();
  }

  /// Reads the databases and logins, without looking into any database.
  Catalog catalog() throws QueryException, RemoteException, InterruptedException {
    return Catalog.read(server, _ -> false);
  }

  /// Also reads the privileges and restored tables of one database.
  Catalog catalog(String database) throws QueryException, RemoteException, InterruptedException {
    return Catalog.read(server, name -> Names.matches(name, database));
  }

  SqlSteps steps() {
    return new SqlSteps(server);
  }

  /// Whether the other node runs PostgreSQL too, so that a change would reach only one copy.
  boolean runsOnBothNodes() throws RemoteException, InterruptedException {
    String peer = spec().peerOf(active()).name();
    if (!hasAnswered(peer)) {
      return false;
    }
    try {
      new ActiveServer(spec(), cluster.nodes().get(peer))
          .query(ActiveServer.MAINTENANCE, "SELECT 1;");
      return true;
    } catch (QueryException _) {
      return false;
    }
  }

  /// Proposes steps. If their SQL has changed after the prompt, they do not start.
  Proposal.Ready ready(List<Message> announcement, StepBuilder... steps) {
    List<NodeSpec> nodes =
        spec().nodes().stream()
            .filter(node -> node.equals(active()) || hasAnswered(node.name()))
            .toList();
    var plan = new Plan(spec(), active(), List.of(SqlSteps.stage(steps)), nodes);
    List<List<String>> shown =
        plan.actions().stream()
            .flatMap(action -> action instanceof Run run ? run.brief().stream() : Stream.empty())
            .map(Brief::commands)
            .toList();
    return Proposal.ready(plan, announcement).assuming(shown);
  }

  private NodeSpec active() {
    return cluster.node(server.node().name());
  }

  private boolean hasAnswered(String node) {
    return status.report(node).filter(NodeReport::answered).isPresent();
  }
}
