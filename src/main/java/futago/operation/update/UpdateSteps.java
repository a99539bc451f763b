package futago.operation.update;

import futago.cluster.model.Finding;
import futago.command.OnlyIf;
import futago.command.Reboot;
import futago.command.Run;
import futago.command.WaitFor;
import futago.engine.Guard;
import futago.engine.Step;
import futago.operation.ClusterContext;
import futago.operation.Proposal;
import futago.operation.action.DiskDifferences;
import futago.operation.action.SwitchoverStep;
import futago.platform.ClusterShell;
import futago.platform.DrbdSeries;
import futago.spec.NodeSpec;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The steps of a rolling update.
///
/// @param differences the differences between the disks when the update was proposed
record UpdateSteps(ClusterContext cluster, UpdateScript script, DiskDifferences differences) {
  /// How long a guard waits for the cluster to settle.
  static final Duration SETTLE = Duration.ofMinutes(5);

  /// A server can spend many minutes in its firmware.
  static final Duration REBOOT = Duration.ofMinutes(20);

  /// Downloads on both nodes first, so that a failing mirror cannot leave them with different
  /// versions.
  Step download(List<NodeSpec> nodes) {
    return onEach("update.download", nodes).runs(script.download());
  }

  /// Updates pgBackRest in place. It has no service, and WAL archiving fails until it matches the
  /// repository host.
  Step pgBackRest(List<NodeSpec> nodes) {
    return onEach("update.pgbackrest", nodes).runs(script.upgradePgBackRest());
  }

  private static StepBuilder onEach(String id, List<NodeSpec> nodes) {
    return StepBuilder.of(id).doneWhen(context -> !nodes.contains(context.node())).always();
  }

  /// Puts a node in standby mode. The peer runs the command, because the node might not be a
  /// member.
  List<Step> leave(NodeSpec node) {
    Guard guard =
        cluster.refusingGuard(
            SETTLE,
            status ->
                new UpdateGuards(cluster.spec(), status)
                    .againstLeaving(node)
                    .map(why -> new Proposal.Refused(why, true))
                    .or(() -> differences.refusalIfExceeded(status)));
    return List.of(
        StepBuilder.of("update.begin", node)
            .always()
            .guardedBy(guard)
            .guardedBy(
                new LastWorkingNode(
                    cluster, script.programs(), node.name(), cluster.spec().peerOf(node).name()))
            .runs(script.begin()),
        StepBuilder.of("update.standby", node)
            .on(cluster.spec().peerOf(node))
            .always()
            .guardedBy(guard)
            .runs(shell().standby(node.name()), shell().waitUntilIdle()));
  }

  /// Installs the updates on a node in standby mode, and reboots it if necessary.
  List<Step> install(NodeSpec node, String drbdSeries, List<String> rejectedKernels) {
    return List.of(
        StepBuilder.of("update.install", node)
            .always()
            .guardedBy(guard(guards -> guards.againstStopping(node)))
            .runs(script.install(rejectedKernels)),
        StepBuilder.of("update.reboot", node)
            .always()
            .runs(
                new OnlyIf(
                    Message.of("updates.if.reboot"),
                    script.rebootIsDue(),
                    List.of(script.checkKernel(drbdSeries), new Reboot(REBOOT)))));
  }

  /// Tests an updated node and returns it to the cluster.
  List<Step> rejoin(NodeSpec node) {
    return List.of(test(node), start(node), verify(node));
  }

  Step test(NodeSpec node) {
    return StepBuilder.of("update.test", node).always().runs(script.testPostgresql());
  }

  /// Starts the cluster software, and waits until the node's disk is up to date.
  Step start(NodeSpec node) {
    var services = new ArrayList<>(List.of("systemctl", "start", "corosync", "pacemaker"));
    cluster.spec().witness().ifPresent(_ -> services.add("corosync-qdevice"));
    return StepBuilder.of("update.rejoin", node)
        .always()
        .runs(
            Run.asRoot(services),
            joined(node),
            shell().online(node.name()),
            WaitFor.until(
                Message.of("updates.wait.connected"), hasDiskStates("*/UpToDate"), SETTLE),
            WaitFor.untilSynchronized(
                Message.of("stage.wait.up-to-date"), hasDiskStates("UpToDate/UpToDate")));
  }

  /// Marks the update of a node as finished, as soon as the cluster is healthy.
  Step verify(NodeSpec node) {
    return StepBuilder.of("update.verify", node)
        .always()
        .guardedBy(guard(UpdateGuards::againstContinuing))
        .runs(script.finish());
  }

  /// Before a node has joined, the DC would discard its changes to the configuration.
  private static WaitFor joined(NodeSpec node) {
    return WaitFor.until(
        Message.of("updates.wait.joined", node.name()),
        Run.script(
                """
                seen=$(crm_mon -1 2>&1); echo "$seen"
                echo "$seen" | grep -q 'partition with quorum' && echo "$seen" | grep -Eq "Node $1: standby|Online: .* $1 "
                """,
                node.name())
            .withBrief(Message.of("updates.brief.joined"), "crm_mon -1"),
        SETTLE);
  }

  /// Waits until the local and the peer's disk states match a shell pattern, and prints the
  /// progress.
  private Run hasDiskStates(String states) {
    String resource = cluster.spec().drbd().resource();
    return Run.script(
            DrbdSeries.progressOnEither(cluster.spec().drbd())
                + "; case $(drbdadm dstate \"$1\") in "
                + states
                + ") ;; *) exit 1 ;; esac",
            resource)
        .withBrief(Message.of("cluster.brief.replication"), "drbdadm dstate " + resource);
  }

  Step switchover(NodeSpec to) {
    return SwitchoverStep.of("update.switchover", cluster, script.platform(), to, differences);
  }

  Guard guard(Function<UpdateGuards, Optional<Finding>> problem) {
    return cluster.guard(SETTLE, status -> problem.apply(new UpdateGuards(cluster.spec(), status)));
  }

  private ClusterShell shell() {
    return script.platform().shell();
  }
}
