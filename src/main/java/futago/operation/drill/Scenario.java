package futago.operation.drill;

import futago.command.Run;
import futago.operation.Proposal;
import futago.operation.drill.DrillStep.AskPowerOn;
import futago.operation.drill.DrillStep.AwaitAhead;
import futago.operation.drill.DrillStep.AwaitService;
import futago.operation.drill.DrillStep.Commands;
import futago.operation.drill.DrillStep.Move;
import futago.operation.drill.DrillStep.PowerOff;
import futago.operation.drill.DrillStep.PowerOn;
import futago.platform.MembershipLayer;
import futago.platform.ResourceNames;
import futago.spec.ClusterSpec;
import futago.spec.IpFamily;
import futago.spec.NodeSpec;
import futago.spec.WitnessSpec;
import futago.stage.NodePaths;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// Builds the steps of each drill for a specific cluster.
///
/// @param spec the cluster
/// @param membership the membership layer, Corosync or Heartbeat
/// @param hasPowerControl whether Futago has power control over the nodes
/// @param active the active node
/// @param standby the standby node
record Scenario(
    ClusterSpec spec,
    MembershipLayer membership,
    boolean hasPowerControl,
    NodeSpec active,
    NodeSpec standby) {
  /// Kills only the postmaster. Its child processes then exit by themselves.
  private static final String KILL = "kill -9 \"$(head -n 1 \"$1/postmaster.pid\")\"\n";

  private static final String AWAIT_STARTED =
      "until crm_mon -1 -r | grep -Eq \"[ ]$1[[:space:]].*Started $2 *$\"; do sleep 1; done";

  /// Checks the mount first, because `fuser -m` on an unmounted directory matches the entire root
  /// file system.
  private static final String UNMOUNT =
      """
      grep -q " $1 " /proc/mounts || exit
      fuser -k -m "$1"
      for i in 1 2 3 4 5 6 7 8 9; do
        umount "$1" && exit
        sleep 1
      done
      exit 1
      """;

  /// Keeps the file system busy with a loop device, which no process kill can release, and then
  /// requests standby mode. The standby attribute is cleared when the node reboots.
  private static final String HOLD =
      """
      file=$1/.futago-drill
      truncate -s 1M "$file" && losetup -f "$file" && rm "$file" || exit
      crm_attribute --node "$2" --name standby --update on --lifetime reboot
      """;

  /// Triggers SysRq after one second, so that the command can still return. The disks are not
  /// synced.
  private static final String SYSRQ =
      """
      echo 1 >/proc/sys/kernel/sysrq
      nohup sh -c "sleep 1; echo $1 >/proc/sysrq-trigger" >/dev/null 2>&1 </dev/null &
      """;

  /// With a watchdog, Pacemaker also succeeds if the fence device, which the drill tests, has
  /// failed.
  private static final String FENCE =
      """
      began=$(date +%s)
      stonith_admin --reboot "$1" --timeout 300 || exit
      [ -e "$2" ] || exit 0
      journalctl --sync
      journalctl --identifier pacemaker-fenced --since "@$began" | grep -F "using fence_$1 returned 0" ||
        { echo "The fence device of $1 failed, and Pacemaker fell back on the watchdog." >&2; exit 1; }
      """;

  /// Returns the steps that inject the fault.
  ///
  /// @param move the plan for the switchover drill
  List<DrillStep> injectSteps(Drill drill, Proposal.Ready move) {
    var faults = new PartialFaults(spec);
    return switch (drill) {
      case HANG -> List.of(onActive(faults.freezePostgresql()));
      case FAILED_DISK -> List.of(onActive(faults.detachDisk()));
      case STANDBY_FAILED_DISK -> List.of(commands(standby, faults.detachDisk()));
      case PACKET_LOSS -> List.of(onActive(faults.losePackets(active)));
      case KILL_COROSYNC -> List.of(commands(standby, faults.killDaemon("corosync")));
      case KILL_PACEMAKER -> List.of(onActive(faults.killDaemon("pacemaker-execd")));
      case REBOOT -> List.of(new Commands(active.name(), List.of(faults.reboot()), true));
      case STANDBY_REBOOT -> List.of(new Commands(standby.name(), List.of(faults.reboot()), true));
      case CLIENT_PORT ->
          List.of(
              commands(standby, faults.requireNetworkWatch()),
              onActive(faults.requireNetworkWatch()),
              onActive(faults.clientPort().cut()));
      case SWITCHOVER -> List.of(new Move(move));
      case KILL -> List.of(onActive(kill()));
      case KILL_TWICE ->
          List.of(onActive(kill()), new AwaitService(), onActive(awaitStarted()), onActive(kill()));
      case VIRTUAL_IP -> List.of(onActive(removeAddress()));
      case UNMOUNT -> List.of(onActive(Run.script(UNMOUNT, spec.drbd().mount())));
      case POWER_OFF -> List.of(off(active));
      case PULL_THE_PLUG -> List.of(new DrillStep.PullPlug(active.name()));
      case STANDBY_POWER_OFF -> List.of(off(standby));
      case REBOOT_BOTH -> rebootBoth();
      case REPLICATION_LINK, CLUSTER_LINK ->
          List.of(
              commands(standby, cut(drill, active).cut()),
              commands(active, cut(drill, standby).cut()));
      case BOTH_LINKS ->
          List.of(
              commands(standby, everything(active).cut()),
              commands(active, everything(standby).cut()));
      case WITNESS_GONE ->
          List.of(commands(standby, witness().cut()), commands(active, witness().cut()));
      case FENCE -> List.of(commands(standby, fenceActive()));
      case STOP_FAILS -> List.of(onActive(Run.script(HOLD, spec.drbd().mount(), active.name())));
      case REPLICATION_LINK_THEN_POWER_OFF -> List.of(cutAtStandby(drill), ahead(), off(active));
      case BOTH_OFF_OLD_ONE_FIRST ->
          List.of(cutAtStandby(drill), ahead(), off(standby), off(active), on(standby));
    };
  }

  /// Returns the steps that revert the fault; empty if the cluster recovers automatically.
  List<DrillStep> revertSteps(Drill drill) {
    var faults = new PartialFaults(spec);
    return switch (drill) {
      case SWITCHOVER,
          KILL,
          KILL_TWICE,
          VIRTUAL_IP,
          UNMOUNT,
          REBOOT_BOTH,
          FENCE,
          STOP_FAILS,
          HANG,
          KILL_COROSYNC,
          KILL_PACEMAKER,
          REBOOT,
          STANDBY_REBOOT ->
          List.of();
      case FAILED_DISK -> List.of(onActive(faults.attachDisk()));
      case STANDBY_FAILED_DISK -> List.of(commands(standby, faults.attachDisk()));
      case PACKET_LOSS -> List.of(onActive(faults.stopLosingPackets()));
      case CLIENT_PORT -> List.of(onActive(faults.clientPort().restore()));
      case WITNESS_GONE ->
          List.of(commands(standby, witness().restore()), commands(active, witness().restore()));
      // One node might have been powered off, which also removes its filter rules.
      case BOTH_LINKS ->
          List.of(
              new Commands(standby.name(), List.of(everything(active).restore()), true),
              new Commands(active.name(), List.of(everything(standby).restore()), true));
      case POWER_OFF, PULL_THE_PLUG -> List.of(on(active));
      case STANDBY_POWER_OFF -> List.of(on(standby));
      case REPLICATION_LINK, CLUSTER_LINK ->
          List.of(
              commands(standby, cut(drill, active).restore()),
              commands(active, cut(drill, standby).restore()));
      case REPLICATION_LINK_THEN_POWER_OFF -> List.of(restoreAtStandby(drill), on(active));
      case BOTH_OFF_OLD_ONE_FIRST -> List.of(on(standby), restoreAtStandby(drill), on(active));
    };
  }

  /// Cuts the link only on the standby, which blocks both directions. The active node will be off
  /// and could not restore it.
  private DrillStep cutAtStandby(Drill drill) {
    return commands(standby, cut(drill, active).cut());
  }

  /// Restores the link. The standby may be unreachable, because losing power also removes the
  /// filter rules.
  private DrillStep restoreAtStandby(Drill drill) {
    return new Commands(standby.name(), List.of(cut(drill, active).restore()), true);
  }

  private DrillStep ahead() {
    return new AwaitAhead(active.name());
  }

  private List<DrillStep> rebootBoth() {
    return hasPowerControl
        ? Stream.of(
                new PowerOff(standby.name()),
                new PowerOff(active.name()),
                new PowerOn(standby.name()),
                new PowerOn(active.name()))
            .map(DrillStep.class::cast)
            .toList()
        : List.of(sysrq(standby, "b"), sysrq(active, "b"));
  }

  private DrillStep off(NodeSpec node) {
    return hasPowerControl ? new PowerOff(node.name()) : sysrq(node, "o");
  }

  private DrillStep on(NodeSpec node) {
    return hasPowerControl ? new PowerOn(node.name()) : new AskPowerOn(node.name());
  }

  private static DrillStep sysrq(NodeSpec node, String command) {
    return new Commands(node.name(), List.of(Run.script(SYSRQ, command)), true);
  }

  private static DrillStep commands(NodeSpec node, Run run) {
    return new Commands(node.name(), List.of(run), false);
  }

  private DrillStep onActive(Run run) {
    return commands(active, run);
  }

  private Run kill() {
    return Run.script(KILL, spec.drbd().mount() + "/data");
  }

  /// Waits until Pacemaker shows PostgreSQL as started. Before that, the resource agent's start
  /// operation is still running.
  private Run awaitStarted() {
    return Run.script(AWAIT_STARTED, ResourceNames.MEMBERS.getLast(), active.name())
        .within(Duration.ofMinutes(5));
  }

  private Run removeAddress() {
    String address = spec.virtualIp().address() + "/" + spec.virtualIp().prefix();
    if (spec.clientsShareNetwork()) {
      return Run.asRoot("ip", "addr", "del", address, "dev", active.interfaceName());
    }
    IpFamily kind = IpFamily.of(address);
    // Look up the interface, because the resource agent chose it.
    String remove =
        """
        ip addr del "$1" dev "$(ip -%s -o addr show | sed -n "s|^[0-9]*: \\([^ ]*\\) .* %s $1 .*|\\1|p")"
        """
            .formatted(kind.number(), kind.family());
    return Run.script(remove, address);
  }

  /// Returns the node's addresses in the packet filter's syntax.
  private String addresses(NodeSpec node) {
    return spec.hasReplicationNetwork()
        ? "{ %s, %s }".formatted(node.address(), node.replicationAddress())
        : node.address();
  }

  private Run fenceActive() {
    return Run.script(FENCE, active.name(), NodePaths.WATCHDOG_TIMEOUT)
        .within(Duration.ofMinutes(6));
  }

  private LinkCut everything(NodeSpec from) {
    return new LinkCut(LinkCut.Filter.NFT_ALL, addresses(from), "", "");
  }

  private LinkCut witness() {
    return new LinkCut(
        LinkCut.Filter.NFT_ALL, spec.witness().map(WitnessSpec::address).orElse(""), "", "");
  }

  private LinkCut cut(Drill drill, NodeSpec from) {
    LinkCut.Filter filter =
        switch (membership) {
          case COROSYNC -> LinkCut.Filter.NFT;
          case HEARTBEAT -> LinkCut.Filter.IPTABLES;
        };
    if (drill != Drill.CLUSTER_LINK) {
      return new LinkCut(
          filter, spec.drbdAddress(from), "tcp", Integer.toString(spec.drbd().port()));
    }
    int port = membership.port(spec);
    return spec.hasReplicationNetwork()
        ? new LinkCut(filter, addresses(from), "udp", port + "-" + (port + 1))
        : new LinkCut(filter, from.address(), "udp", Integer.toString(port));
  }
}
