package futago.operation.importing;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.NodeReport;
import futago.cluster.sql.QueryException;
import futago.cluster.sql.Rows;
import futago.cluster.sql.SqlSession;
import futago.operation.ClusterContext;
import futago.platform.Platforms;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The running cluster into which databases are imported.
///
/// @param active the node that has the data
record Destination(
    ClusterContext cluster,
    ClusterStatus status,
    NodeSpec active,
    ImportProgram program,
    ImportState state) {
  /// What the cluster's server has. See `cluster.sql`.
  ///
  /// @param started its start time
  /// @param walBytes `max_wal_size`
  /// @param rolesInUse the roles that own, or were granted, something inside a database
  /// @param settings the settings that a database or role can have, by lowercase name
  /// @param serverSettings all other settings, in their base units
  record Server(
      String started,
      long walBytes,
      List<String> databases,
      List<String> roles,
      List<String> rolesInUse,
      Map<String, String> settings,
      Map<String, String> serverSettings) {}

  static Destination of(ClusterContext cluster, ClusterStatus status)
      throws RemoteException, InterruptedException {
    NodeSpec active = cluster.node(status.groupOn().orElseThrow());
    var program =
        new ImportProgram(
            cluster.spec(), Platforms.planned(status.platform().orElseThrow(), cluster.spec()));
    return new Destination(
        cluster,
        status,
        active,
        program,
        ImportState.read(cluster.nodes().get(active.name()), program));
  }

  ClusterSpec spec() {
    return cluster.spec();
  }

  NodeSpec standby() {
    return spec().peerOf(active);
  }

  boolean hasBothNodes() {
    return status.nodes().stream().allMatch(NodeReport::answered);
  }

  /// @param access how to reach a source; empty for the cluster's own server
  SqlSession session(Optional<SourceAccess> access) {
    return new NodeSession(cluster.hosts().get(active.name()), program, access);
  }

  Server server() throws RemoteException, InterruptedException {
    try {
      return Rows.query(session(Optional.empty()), "postgres", "import/cluster", Map.of())
          .single("cluster", Server.class);
    } catch (QueryException e) {
      throw unanswered(e);
    }
  }

  boolean isEmpty(String database) throws RemoteException, InterruptedException {
    try {
      return session(Optional.empty())
          .query(database, ImportProgram.resource("is-empty.sql"))
          .equals(List.of("t"));
    } catch (QueryException e) {
      throw unanswered(e);
    }
  }

  private RemoteException unanswered(QueryException cause) {
    return RemoteException.of(
        active.name(),
        RemoteException.Kind.PROTOCOL,
        cause,
        "import.unanswered",
        cause.getMessage());
  }
}
