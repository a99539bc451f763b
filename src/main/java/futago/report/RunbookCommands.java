package futago.report;

import futago.command.Action;
import futago.command.Run;
import futago.command.Shell;
import futago.operation.action.SingleNodeCommands;
import futago.platform.Platform;
import futago.platform.ResourceNames;
import futago.spec.ClusterSpec;
import java.util.List;
import java.util.stream.Collectors;

/// The commands for operating the cluster manually: the platform's own tools, with this cluster's
/// names filled in. If Futago performs the same operation, it uses the same command.
record RunbookCommands(ClusterSpec spec, Platform platform) {
  String status() {
    return line(platform.shell().status());
  }

  /// Shows the connection, role and disk states, using subcommands that work on both DRBD 8.4 and
  /// 9.
  String drbdStatus() {
    String resource = spec.drbd().resource();
    return "drbdadm cstate %1$s; drbdadm role %1$s; drbdadm dstate %1$s".formatted(resource);
  }

  /// Shows the cluster membership as one node sees it.
  String links() {
    return switch (platform.membership()) {
      case COROSYNC -> "corosync-cfgtool -s; corosync-quorumtool";
      case HEARTBEAT ->
          "cl_status nodestatus %s; cl_status nodestatus %s"
              .formatted(spec.firstNode().name(), spec.secondNode().name());
    };
  }

  /// Runs an SQL statement through the virtual IP, as a client would.
  String client(String statement) {
    return "psql %s -c %s".formatted(login(), Shell.quote(statement));
  }

  String checkpoint() {
    return "su - postgres -c "
        + Shell.quote("psql -p %d -c CHECKPOINT".formatted(spec.postgresql().port()));
  }

  /// Shows which node has the latest data, if DRBD has set its fencing constraint.
  String newest() {
    return "cibadmin --query -o constraints | grep %s-%s-expr"
        .formatted(ResourceNames.FENCE, spec.drbd().resource());
  }

  /// Forces DRBD to treat Outdated or Consistent data as UpToDate.
  String forceUpToDate() {
    return new SingleNodeCommands(spec, platform)
        .forceUpToDate().stream().map(RunbookCommands::line).collect(Collectors.joining(" && "));
  }

  /// Clears a resource's failures. Waiting for the cluster to become idle is left to the user.
  String cleanUp(String resource) {
    List<Action> actions = platform.shell().cleanup(resource);
    return actions.stream()
        .filter(Run.class::isInstance)
        .map(action -> line((Run) action))
        .reduce((_, last) -> last)
        .orElseThrow();
  }

  String discardData() {
    String resource = spec.drbd().resource();
    return "drbdadm secondary %s && drbdadm connect --discard-my-data %s"
        .formatted(resource, resource);
  }

  /// Dumps all databases, or only the application's database as its owner if the superuser cannot
  /// log in remotely.
  String dump() {
    String program = dumpsAll() ? "pg_dumpall" : "pg_dump";
    return "%s %s -f %s-$(date +%%F).sql".formatted(program, login(), spec.name());
  }

  boolean dumpsAll() {
    return !spec.postgresql().access().superuserIsLocal();
  }

  private String login() {
    return "-h %s -p %d %s"
        .formatted(
            spec.virtualIp().address(),
            spec.postgresql().port(),
            dumpsAll() ? "-U postgres" : spec.postgresql().access().login());
  }

  static String line(Run run) {
    return Shell.quote(Shell.argvForRoot(run));
  }
}
