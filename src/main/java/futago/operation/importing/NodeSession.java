package futago.operation.importing;

import futago.cluster.sql.QueryException;
import futago.cluster.sql.SqlSession;
import futago.remote.CommandResult;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/// Queries a server with a node's `psql`, which takes the same way as `pg_dump` will.
///
/// @param access how to reach the source; empty for the cluster's own server
record NodeSession(RemoteNode node, ImportProgram program, Optional<SourceAccess> access)
    implements SqlSession {
  /// A node returns only the last MiB of a command's output.
  private static final int LONGEST_ANSWER_BYTES = 1_000_000;

  @Override
  public List<String> query(String database, String statements)
      throws QueryException, RemoteException, InterruptedException {
    JobVariables job = access.map(SourceAccess::variables).orElseGet(JobVariables::new);
    CommandResult result =
        node.run(
            program.callDirectly(
                access.isPresent() ? "query_source" : "query_cluster",
                job.set("database", database).set("statements", statements)));
    if (!result.succeeded()) {
      throw new QueryException(
          result
              .error()
              .replaceAll("(?m)^psql: (error: )?|^(LINE \\d+:|\\s+\\^|\\s+Is the server).*", ""));
    }
    if (result.output().getBytes(StandardCharsets.UTF_8).length > LONGEST_ANSWER_BYTES) {
      throw new QueryException("the description of the roles and databases exceeds 1 MB");
    }
    return result.output().lines().toList();
  }
}
