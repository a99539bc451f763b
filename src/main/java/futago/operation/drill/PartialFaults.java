package futago.operation.drill;

import futago.command.Run;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.spec.ReplicationSpec;

/// The commands of the drills in which a node is only partly broken. Each fault ends by itself
/// after {@link LinkCut#LONGEST}, in case the drill is interrupted.
record PartialFaults(ClusterSpec spec) {
  /// A cluster that an older Futago built would not recover, so nothing is done to it.
  private static final String REQUIRE_GUARD =
      """
      systemctl is-active --quiet futago-guard ||
        { echo 'futago-guard is not running on this node: run "futago apply" first' >&2; exit 1; }
      """;

  private static final String REQUIRE_PING_TARGET =
      """
      grep -qx 'network reachable' /run/futago-guard/status ||
        { echo 'no ping target answers on this node: run "futago check"' >&2; exit 1; }
      """;

  private static final String FREEZE =
      """
      postmaster=$(head -n 1 "$1/postmaster.pid") || exit
      processes="$postmaster $(pgrep -d ' ' -P "$postmaster")"
      nohup sh -c "sleep $2; kill -CONT $processes" >/dev/null 2>&1 </dev/null &
      kill -STOP $processes 2>/dev/null
      true
      """;

  private static final String DETACH =
      """
      systemd-run --quiet --collect --unit futago-drill-attach --on-active="$2" drbdadm attach "$1" &&
        drbdadm detach "$1"
      """;

  private static final String ATTACH =
      """
      systemctl stop futago-drill-attach.timer 2>/dev/null
      case $(drbdadm dstate "$1") in Diskless*) drbdadm attach "$1" ;; esac
      """;

  /// The service removes the loss when it is stopped, or when its time is up. `tc` refuses to
  /// replace a queueing discipline that the owner has set.
  private static final String LOSE_PACKETS =
      """
      tc qdisc add dev "$1" root netem loss 5% || exit
      systemd-run --quiet --collect --unit futago-drill-loss \\
        --property "ExecStopPost=$(command -v tc) qdisc del dev $1 root" sleep "$2" ||
        { tc qdisc del dev "$1" root; exit 1; }
      """;

  private static final String STOP_LOSING_PACKETS =
      "! systemctl is-active --quiet futago-drill-loss || systemctl stop futago-drill-loss";

  /// In two halves, because a `tc` filter for 0.0.0.0/0 matches nothing.
  private static final String EVERY_ADDRESS = "0.0.0.0/1 128.0.0.0/1";

  private static final String LONGEST_SECONDS = Long.toString(LinkCut.LONGEST.toSeconds());

  Run freezePostgresql() {
    return Run.script(REQUIRE_GUARD + FREEZE, spec.drbd().mount() + "/data", LONGEST_SECONDS);
  }

  /// DRBD detaches a disk in the same way after an I/O error.
  Run detachDisk() {
    return Run.script(REQUIRE_GUARD + DETACH, spec.drbd().resource(), LONGEST_SECONDS);
  }

  Run attachDisk() {
    return Run.script(ATTACH, spec.drbd().resource());
  }

  Run losePackets(NodeSpec node) {
    String link =
        node.replication().map(ReplicationSpec::interfaceName).orElse(node.interfaceName());
    return Run.script(LOSE_PACKETS, link, LONGEST_SECONDS);
  }

  Run stopLosingPackets() {
    return Run.script(STOP_LOSING_PACKETS);
  }

  Run killDaemon(String name) {
    return Run.script(REQUIRE_GUARD + "pkill -KILL -x \"$1\"", name);
  }

  /// Reboots after a delay of one second, so that the command can still return.
  Run reboot() {
    return Run.script(
        "systemd-run --quiet --collect --on-active=1 --timer-property=AccuracySec=1 systemctl"
            + " reboot");
  }

  /// Fails if the cluster would be unable to detect the {@link #clientPort} fault.
  Run requireNetworkWatch() {
    return Run.script(REQUIRE_GUARD + REQUIRE_PING_TARGET);
  }

  /// To clients and to ping the node looks as if its switch port had died. SSH keeps working.
  LinkCut clientPort() {
    return new LinkCut(
        LinkCut.Filter.NFT_CLIENTS,
        EVERY_ADDRESS,
        "tcp",
        Integer.toString(spec.postgresql().port()));
  }
}
