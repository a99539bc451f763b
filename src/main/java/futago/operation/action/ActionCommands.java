package futago.operation.action;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Service;
import futago.command.Action;
import futago.command.OnlyIf;
import futago.command.Run;
import futago.command.Template;
import futago.command.WaitFor;
import futago.platform.ClusterShell;
import futago.platform.Platform;
import futago.platform.Platforms;
import futago.platform.ResourceNames;
import futago.platform.Superuser;
import futago.spec.ClusterSpec;
import futago.spec.PlatformName;
import futago.text.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Builds the node commands that cluster actions consist of.
///
/// @param spec the cluster
/// @param platform the platform of its nodes
public record ActionCommands(ClusterSpec spec, Platform platform) {
  /// Timeout for a switchover, which took 35 s on emulated machines.
  static final Duration MOVE_TIMEOUT = Duration.ofMinutes(5);

  private static final int SU_OR_STATEMENT_FAILED = 1;
  private static final int PSQL_CONNECTION_FAILED = 2;

  /// A DRBD handshake takes a second, but two peers that are both waiting retry only every 10 s.
  private static final Duration CONNECT = Duration.ofMinutes(1);

  /// Pacemaker must first determine that it is allowed to start DRBD.
  private static final Duration START = Duration.ofMinutes(5);

  private static final Duration SERVE = Duration.ofMinutes(10);

  private static final String NOT_CONNECTED =
      "cs:(WF|Unconnected)|connection:(Connecting|Unconnected)|replication:(WF|Off)";

  /// Returns the commands for the platform in the status. Any status that allows an action includes
  /// the platform, so the default is only a placeholder.
  public static ActionCommands of(ClusterSpec spec, ClusterStatus status) {
    PlatformName platform = status.platform().orElse(PlatformName.DEBIAN_COROSYNC);
    return new ActionCommands(spec, Platforms.planned(platform, spec));
  }

  public ClusterShell shell() {
    return platform.shell();
  }

  SingleNodeCommands singleNode() {
    return new SingleNodeCommands(spec, platform);
  }

  TimelineCommands timeline() {
    return new TimelineCommands(spec);
  }

  /// The directory of PostgreSQL's programs.
  public String programs() {
    return platform.postgresqlPrograms(spec.postgresql().version());
  }

  /// Runs a checkpoint while clients are still connected, which shortens the shutdown checkpoint
  /// and therefore the downtime. The move also works without it, so a refused login or a locked
  /// account is no failure.
  public Run checkpoint() {
    return Superuser.psql(
            spec,
            programs() + "/psql",
            "-p",
            Integer.toString(spec.postgresql().port()),
            "-d",
            "postgres",
            "-c",
            "CHECKPOINT")
        .alsoSucceedingWith(SU_OR_STATEMENT_FAILED, PSQL_CONNECTION_FAILED);
  }

  /// Moves the resource group to a node and waits until it runs there.
  public Run move(Service service, String to) {
    return move(service, to, MOVE_TIMEOUT);
  }

  Run move(Service service, String to, Duration timeout) {
    return shell().moveAndWait(service.group(), service.members(), to, (int) timeout.toSeconds());
  }

  /// Runs a `drbdadm` subcommand on the cluster's DRBD resource.
  public Run drbdadm(String... command) {
    var argv = new ArrayList<>(List.of("drbdadm"));
    argv.addAll(List.of(command));
    argv.add(resource());
    return Run.asRoot(argv.toArray(String[]::new));
  }

  /// Connects DRBD if it has given up the connection since the status was read.
  OnlyIf connectIfStandAlone() {
    return new OnlyIf(
        Message.of("cluster.condition.stand-alone"),
        Run.script("drbdadm cstate \"$1\" | grep -q StandAlone", resource()),
        List.of(drbdadm("connect")));
  }

  /// Waits until Pacemaker has started DRBD on a node.
  public WaitFor drbdStarted() {
    return WaitFor.until(
        Message.of("cluster.wait.drbd-started"),
        Run.script(
            """
            seen=$(drbdadm dstate "$1" 2>&1); echo "$seen"
            case $seen in UpToDate/* | Consistent/* | Outdated/*) ;; *) exit 1 ;; esac
            """,
            resource()),
        START);
  }

  /// Waits until PostgreSQL runs on a node, which can include crash recovery.
  public WaitFor databaseStarted(String node) {
    return WaitFor.until(
        Message.of("cluster.wait.served", node),
        Run.script(
            "crm_mon -1 -r | grep -E \"[ *]$1[[:space:]].*Started $2 *$\"",
            ResourceNames.MEMBERS.getLast(),
            node),
        SERVE);
  }

  /// Runs the actions only if the local disk is Outdated or Consistent. The DRBD resource agent
  /// gives such a node no promotion score, and Pacemaker does not promote a node without one.
  OnlyIf ifNotNewest(List<Action> work) {
    return new OnlyIf(
        Message.of("cluster.if.not-newest"),
        Run.script(
            "disks=$(drbdadm dstate \"$1\") || exit 2; case $disks in Outdated/* | Consistent/*) ;;"
                + " *) exit 1 ;; esac",
            resource()),
        work);
  }

  /// Runs the actions only if both disks are UpToDate.
  OnlyIf ifInSync(List<Action> work) {
    return new OnlyIf(
        Message.of("cluster.if.same"),
        Run.script(
            "disks=$(drbdadm dstate \"$1\") || exit 2; [ \"$disks\" = UpToDate/UpToDate ]",
            resource()),
        work);
  }

  private String resource() {
    return spec.drbd().resource();
  }

  /// Waits until DRBD is connected or has refused the connection.
  public WaitFor connected() {
    return WaitFor.until(
        Message.of("cluster.wait.connected"), hasLeft("cstate", NOT_CONNECTED), CONNECT);
  }

  /// Waits until both disks are UpToDate or DRBD has disconnected, and prints the resync progress.
  public WaitFor resynced() {
    return WaitFor.untilSynchronized(
        Message.of("cluster.wait.synchronised"),
        hasLeft(
            "dstate",
            NOT_CONNECTED
                + "|ds:.*(Inconsistent|Outdated|DUnknown)|disk:(Inconsistent|Outdated|DUnknown)"));
  }

  /// Succeeds once the DRBD device has left the given states.
  ///
  /// @param subcommand the `drbdadm` subcommand that is displayed to the user as the equivalent
  /// @param pendingStates a regular expression that matches the device status (`/proc/drbd`, or
  ///   `drbdsetup` on DRBD 9) for as long as the wait must continue
  private Run hasLeft(String subcommand, String pendingStates) {
    // Prints the status as one line. StandAlone ends the wait, because DRBD does not leave that
    // state automatically.
    return Run.script(
            Template.render("scripts/drbd-wait.sh", Map.of()),
            Integer.toString(spec.drbd().minor()),
            pendingStates,
            resource())
        .withBrief(
            Message.of("cluster.brief.replication"), "drbdadm " + subcommand + " " + resource());
  }
}
