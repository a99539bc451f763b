package futago.cluster.reading;

import futago.cluster.model.ClientCheck;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.GuardReport;
import futago.cluster.model.NodeReport;
import futago.command.Probe;
import futago.command.Shell;
import futago.command.Template;
import futago.platform.Platforms;
import futago.platform.Superuser;
import futago.spec.ClusterSpec;
import futago.spec.PlatformName;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The client check for a node without a working `futago-health`. It needs no role and changes
/// nothing: every node connects through the virtual IP without logging in, and the active node also
/// runs a local query.
final class ClientCheckQuery {
  /// A superuser gets a connection even if clients do not. PostgreSQL refuses writes 3 million
  /// transactions before the wraparound.
  private static final String QUERY =
      """
      SELECT CASE WHEN pg_is_in_recovery() OR current_setting('transaction_read_only')::boolean
        OR (SELECT max(age(datfrozenxid)) FROM pg_database) >= 2144483647 THEN 'read-only'
      WHEN current_setting('synchronous_standby_names') <> '' AND current_setting('synchronous_commit') NOT IN ('off', 'local')
        AND NOT EXISTS (SELECT 1 FROM pg_stat_replication WHERE coalesce(sync_state, 'sync') IN ('sync', 'quorum')) THEN 'stalled'
      WHEN (SELECT sum(numbackends) FROM pg_stat_database)
        > current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int THEN 'full'
      ELSE 'ok' END\
      """;

  private static final String TIMED_OUT = "124";
  private static final Pattern ANSWER =
      Pattern.compile("(?s).*?ready (\\d+)(?:\\n(.*?)\\s*query (\\d+))?\\s*");

  private ClientCheckQuery() {}

  static Probe probe(ClusterSpec spec, ClusterStatus status, boolean active) {
    String programs =
        Platforms.planned(status.platform().orElse(PlatformName.DEBIAN_COROSYNC), spec)
            .postgresqlPrograms(spec.postgresql().version());
    return Probe.unchecked(
        active ? "client.active" : "client.standby",
        Superuser.functions()
            + Template.render(
                "scripts/client-check.sh",
                Map.of(
                    "programs", Shell.quote(programs),
                    "address", Shell.quote(status.virtualIp()),
                    "port", spec.postgresql().port(),
                    "resource", Shell.quote(status.service().database()),
                    "foreign", !status.service().builtByFutago(),
                    "active", active,
                    "query", Shell.quote(QUERY))));
  }

  /// Empty if the node could not make the check.
  static Optional<ClientCheck> parse(NodeReport report, boolean active, String answer) {
    Matcher parts = ANSWER.matcher(answer);
    if (!parts.matches()) {
      return Optional.empty();
    }
    String output = Objects.requireNonNullElse(parts.group(2), "");
    Optional<ClientCheck.Result> result =
        switch (parts.group(1)) {
          case "0" ->
              active ? queryResult(output, parts.group(3)) : Optional.of(ClientCheck.Result.OK);
          case "1" -> Optional.of(ClientCheck.Result.REJECTED);
          case "2" -> Optional.of(ClientCheck.Result.NO_ANSWER);
          default -> Optional.empty();
        };
    return result.map(each ->
        new ClientCheck(
            report.node(), each, active, network(report), detail(each, parts.group(1), output)));
  }

  private static Optional<ClientCheck.Result> queryResult(String output, String exitStatus) {
    if (TIMED_OUT.equals(exitStatus)) {
      return Optional.of(ClientCheck.Result.NO_ANSWER);
    }
    if (output.contains("too many clients") || output.contains("could not write")) {
      return Optional.of(ClientCheck.Result.REJECTED);
    }
    return switch (output.replaceFirst("(?s).*\\s", "")) {
      case "ok" -> Optional.of(ClientCheck.Result.OK);
      case "read-only" -> Optional.of(ClientCheck.Result.READ_ONLY);
      case "stalled" -> Optional.of(ClientCheck.Result.STALLED);
      case "full" -> Optional.of(ClientCheck.Result.REJECTED);
      default -> Optional.empty();
    };
  }

  private static String detail(ClientCheck.Result result, String ready, String output) {
    if (ready.equals("1")) {
      return "pg_isready: rejecting connections";
    }
    return switch (result) {
      case READ_ONLY -> "transaction_read_only, datfrozenxid";
      case REJECTED ->
          output.contains(":  ") ? output.replaceFirst("(?s).*?:  ", "") : "max_connections";
      case OK, NO_ANSWER, STALLED, DENIED -> "";
    };
  }

  private static ClientCheck.Network network(NodeReport report) {
    return switch (report.guard().map(GuardReport::network).orElse(GuardReport.Network.UNKNOWN)) {
      case NO_CARRIER -> ClientCheck.Network.LOST;
      case SILENT -> ClientCheck.Network.SILENT;
      case REACHABLE, FILTERED, NO_TARGETS, UNWATCHED, UNKNOWN -> ClientCheck.Network.OK;
    };
  }
}
