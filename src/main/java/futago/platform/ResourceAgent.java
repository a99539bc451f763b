package futago.platform;

import java.util.List;
import java.util.stream.Stream;

/// Paths of `ocf:futago:pgsql`, the resource agent that runs PostgreSQL on Corosync clusters
/// (`installer-resources/agent`).
public final class ResourceAgent {
  public static final String DIRECTORY = "/usr/lib/ocf/resource.d/futago";
  public static final String PROGRAM = DIRECTORY + "/pgsql";

  /// Holds the files that the program reads.
  public static final String PARTS_DIRECTORY = "/usr/lib/ocf/lib/futago";

  /// Holds the agent's latest observation of the server.
  public static final String RUN_DIRECTORY = "/run/futago-pgsql";

  /// While a process locks this file, the agent accepts that the server is stopped.
  public static final String HOLD = RUN_DIRECTORY + "/hold";

  /// The wrappers around `ocf:heartbeat:pgsql` that Futago 0.1.0 installed.
  public static final List<String> OBSOLETE_WRAPPERS =
      Stream.of("pg_ctl", "psql", "postgres-processes.sh")
          .map(name -> DrbdTools.FUTAGO_HANDLERS + "/" + name)
          .toList();

  private ResourceAgent() {}
}
