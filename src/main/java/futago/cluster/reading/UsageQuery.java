package futago.cluster.reading;

import futago.cluster.model.Usage;
import futago.platform.Superuser;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.spec.ClusterSpec;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads the size of the databases and the number of connections. It is not part of the status,
/// because measuring the size reads every directory of the databases.
public final class UsageQuery {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Pattern ANSWER =
      Pattern.compile("(?m)^(\\d{1,18})\\|(\\d{1,9})\\|(\\d{1,9})$");

  /// Background processes have no client port.
  private static final String SQL =
      "SELECT (SELECT sum(pg_database_size(oid))::bigint FROM pg_database), (SELECT count(*) FROM"
          + " pg_stat_activity WHERE client_port IS NOT NULL AND pid <> pg_backend_pid()),"
          + " current_setting('max_connections')";

  private UsageQuery() {}

  /// Queries the active node; empty if PostgreSQL does not answer.
  public static Optional<Usage> read(ClusterSpec spec, RemoteNode active)
      throws RemoteException, InterruptedException {
    String port = Integer.toString(spec.postgresql().port());
    return parse(
        active
            .run(Superuser.psql(spec, "psql", "-At", "-w", "-p", port, "-c", SQL).within(TIMEOUT))
            .output());
  }

  static Optional<Usage> parse(String output) {
    return ANSWER
        .matcher(output)
        .results()
        .findFirst()
        .map(row ->
            new Usage(
                Long.parseLong(row.group(1)),
                Integer.parseInt(row.group(2)),
                Integer.parseInt(row.group(3))));
  }
}
