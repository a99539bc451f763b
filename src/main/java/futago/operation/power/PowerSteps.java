package futago.operation.power;

import futago.cluster.model.ClusterStatus;
import futago.command.OnlyIf;
import futago.command.Run;
import futago.command.Template;
import futago.command.WaitFor;
import futago.engine.Step;
import futago.engine.Target;
import futago.operation.ClusterContext;
import futago.operation.Proposal;
import futago.platform.ResourceNames;
import futago.platform.program.HealthProgram;
import futago.platform.program.RecordProgram;
import futago.spec.NodeSpec;
import futago.stage.NodeService;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The steps that stop and start a cluster. Each of them can be repeated.
record PowerSteps(ClusterContext cluster) {
  /// PostgreSQL gets 2 minutes to stop. When it starts, it might have to recover from a crash.
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private static final Duration SETTLE = Duration.ofMinutes(1);

  /// Without this file, `futago-alert` does not report the outages from before its start.
  private static final String LAST_REPORTED_OUTAGE = "/run/futago-alert/outage-handled";

  Step stopAlerts(List<NodeSpec> nodes) {
    return onEach("stop.alerts", nodes)
        .runs(systemctl("stop", NodeServices.ALERTS), Run.asRoot("rm", "-f", LAST_REPORTED_OUTAGE));
  }

  /// @param members the cluster's members, with the active node last
  Step stopDatabase(List<NodeSpec> members) {
    var arguments = new ArrayList<>(List.of(ResourceNames.PLANNED_STOP, ResourceNames.DRBD_CLONE));
    members.forEach(node -> arguments.add(node.name()));
    return StepBuilder.of("stop.database")
        .on(members.getLast())
        .always()
        .runs(
            Run.script(Template.render("power/stop-database.sh", Map.of()), arguments)
                .withBrief(
                    Message.of("power.brief.stop"),
                    members.stream()
                        .map(node ->
                            "crm_attribute --node %s --lifetime reboot --name %s --update true"
                                .formatted(node.name(), ResourceNames.PLANNED_STOP))
                        .toArray(String[]::new)),
            demoted(),
            recordCause());
  }

  private WaitFor demoted() {
    return WaitFor.until(
        Message.of("power.wait.demoted"),
        Run.script(
            """
            [ -e /proc/drbd ] || exit 0
            state=$(drbdsetup events2 --now "$1") || exit 2
            case $state in *role:Primary*) echo "$state"; crm_mon -1 -r; exit 1 ;; esac
            """,
            cluster.spec().drbd().resource()),
        TIMEOUT);
  }

  /// Lets `futago history` explain the outage. A failure to write must not hold up the stop.
  private static Run recordCause() {
    return Run.script(
        "[ ! -e \"$1\" ] || echo \"$(date +%s) cause stopped -\" >>\"$1\" || true",
        HealthProgram.RUN_DIRECTORY + "/history");
  }

  /// Replication is synchronous, so connected disks without a Primary have nothing in flight.
  Step verifyDisks(NodeSpec node) {
    return StepBuilder.of("stop.disks")
        .on(node)
        .always()
        .runs(
            WaitFor.until(
                Message.of("stage.wait.up-to-date"),
                Run.script(
                    "disks=$(drbdadm dstate \"$1\"); echo \"$disks\"; [ \"$disks\" ="
                        + " UpToDate/UpToDate ]",
                    cluster.spec().drbd().resource()),
                SETTLE));
  }

  Step stopPacemaker(NodeSpec node) {
    return StepBuilder.of("stop.pacemaker", node)
        .always()
        .runs(systemctl("stop", NodeServices.PACEMAKER));
  }

  /// Corosync stops last, so that no node loses quorum or is fenced while it has resources.
  Step stopCorosync(List<NodeServices> all) {
    List<NodeSpec> nodes = NodeServices.where(all, _ -> true);
    List<NodeSpec> voting = NodeServices.where(all, each -> !each.isStopped(NodeServices.QDEVICE));
    return StepBuilder.of("stop.corosync")
        .always()
        .guardedBy(cluster.guard(SETTLE, status -> new PowerRefusals(status).ofLeftovers(nodes)))
        .runs(node ->
            List.of(
                voting.contains(node)
                    ? systemctl("stop", NodeServices.QDEVICE, NodeServices.COROSYNC)
                    : systemctl("stop", NodeServices.COROSYNC)));
  }

  /// Keeps the witness from reporting the nodes' silence. A witness that is down must not hold up
  /// the stop.
  Step tellWitness() {
    return StepBuilder.of("stop.witness")
        .always()
        .runs(
            Run.script(
                "[ ! -x \"$1\" ] || \"$1\" stopped || true",
                NodeService.launcherPath(RecordProgram.SERVICE)));
  }

  /// The delay lets the run release its locks and finish, even if Futago is running on a node.
  Step powerOff() {
    return StepBuilder.of("stop.power-off")
        .always()
        .runs(
            Run.asRoot(
                "systemd-run",
                "--on-active=10s",
                "--timer-property=AccuracySec=1s",
                "systemctl",
                "poweroff"));
  }

  /// The nodes start together, because with fencing the first one could fence a late peer.
  Step startServices(List<NodeSpec> nodes) {
    var services = new ArrayList<>(List.of(NodeServices.COROSYNC, NodeServices.PACEMAKER));
    cluster.spec().witness().ifPresent(_ -> services.add(NodeServices.QDEVICE));
    return onEach("start.services", nodes)
        .runs(systemctl("start", services.toArray(String[]::new)));
  }

  /// Undoes [#stopDatabase] on the nodes whose Pacemaker has kept running.
  Step allowDatabase(List<NodeSpec> nodes) {
    return onEach("start.allow", nodes)
        .runs(node ->
            List.of(
                Run.asRoot(
                    "crm_attribute",
                    "--node",
                    node.name(),
                    "--lifetime",
                    "reboot",
                    "--name",
                    ResourceNames.PLANNED_STOP,
                    "--delete")));
  }

  /// Two nodes are a quorum. Until its next `apply`, a cluster of Futago 1.0 has `wait_for_all`,
  /// which also waits for the witness.
  Step awaitQuorum() {
    return StepBuilder.of("start.quorum")
        .on(Target.ACT)
        .always()
        .runs(
            WaitFor.until(
                Message.of("power.wait.members"),
                Run.script(
                    "state=$(corosync-quorumtool -s 2>&1); echo \"$state\"; echo \"$state\" | grep"
                        + " -q '^Nodes: *2$'"),
                Duration.ofMinutes(3)),
            new OnlyIf(
                Message.of("power.if.no-witness"),
                Run.script(Template.render("power/lacks-quorum.sh", Map.of()))
                    .withBrief(Message.of("power.brief.quorum"), "corosync-quorumtool -s"),
                List.of(
                    Run.asRoot(
                        "corosync-cmapctl", "-s", "quorum.cancel_wait_for_all", "u8", "1"))));
  }

  /// The constraint is deleted only now, because a change on a node that is still alone could
  /// replace its peer's newer configuration, which might forbid the promotion of stale data.
  Step awaitDatabase(Function<ClusterStatus, Optional<Proposal.Refused>> obstacle) {
    return StepBuilder.of("start.database")
        .on(Target.ACT)
        .always()
        .guardedBy(cluster.refusingGuard(TIMEOUT, obstacle))
        .runs(
            Run.asRoot(
                "cibadmin",
                "--delete",
                "--xml-text",
                "<rsc_location id=\"" + ResourceNames.PLANNED_STOP + "\"/>"));
  }

  Step startAlerts(List<NodeSpec> nodes) {
    return onEach("start.alerts", nodes).runs(systemctl("start", NodeServices.ALERTS));
  }

  /// A run that fails must not leave the cluster unmonitored. Each node has its own step, because
  /// the failure might be the loss of its peer.
  List<Step> startAlertsAfterFailure(String id, List<NodeSpec> nodes) {
    return nodes.stream()
        .<Step>map(node ->
            StepBuilder.of(id, node)
                .onlyAfterFailure()
                .always()
                .runs(systemctl("start", NodeServices.ALERTS)))
        .toList();
  }

  private static StepBuilder onEach(String id, List<NodeSpec> nodes) {
    return StepBuilder.of(id).doneWhen(context -> !nodes.contains(context.node())).always();
  }

  private static Run systemctl(String verb, String... services) {
    return Run.asRoot(Stream.concat(Stream.of("systemctl", verb), Stream.of(services)).toList())
        .within(TIMEOUT);
  }
}
