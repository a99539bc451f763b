package futago.operation.action;

import futago.cluster.model.DrbdFenceConstraint;
import futago.command.Run;
import futago.platform.MembershipLayer;
import futago.platform.Platform;
import futago.platform.ResourceNames;
import futago.spec.ClusterSpec;
import futago.text.Message;
import java.util.List;
import java.util.Optional;

/// The commands that make a node serve its own data while its peer is offline. Futago runs them,
/// and the runbook prints them for manual use.
///
/// @param spec the cluster
/// @param platform the platform of its nodes
public record SingleNodeCommands(ClusterSpec spec, Platform platform) {
  /// If the witness gives no vote, removes the quorum device from the running Corosync until it
  /// rereads its configuration file. Before that, it cancels the `wait_for_all` of 1.0.0.
  private static final String WITHOUT_WITNESS =
      """
      corosync-cmapctl -s quorum.cancel_wait_for_all u8 1
      sleep 1
      corosync-quorumtool -s | grep -q '^Quorate: *Yes' && exit
      corosync-cmapctl -D quorum.device.
      corosync-cmapctl -s quorum.two_node u8 1
      corosync-cmapctl -s quorum.cancel_wait_for_all u8 1
      """;

  /// Cancels the wait of a node that started without its peer (`wait_for_all` in votequorum(5)).
  /// Empty for Heartbeat, which does not wait.
  public Optional<Run> cancelWaitForAll() {
    return switch (platform.membership()) {
      case MembershipLayer.COROSYNC ->
          Optional.of(
              spec.witness().isPresent()
                  ? Run.script(WITHOUT_WITNESS)
                  : Run.asRoot("corosync-cmapctl", "-s", "quorum.cancel_wait_for_all", "u8", "1"));
      case MembershipLayer.HEARTBEAT -> Optional.empty();
    };
  }

  /// Confirms to a cluster with fencing that a node is off. Otherwise Pacemaker would wait until it
  /// has fenced the node, or would power on the very node whose data is being discarded.
  Run confirmOff(String node) {
    return Run.asRoot("stonith_admin", "--confirm", node);
  }

  /// Raises the CIB's `admin_epoch`, so that this node's configuration prevails when the peer
  /// returns. Otherwise the copy with more changes would, and a fencing constraint in the peer's
  /// copy would move the database to the data that the user chose to discard.
  public Run raiseAdminEpoch() {
    return Run.script(
        """
        epoch=$(cibadmin --query | sed -n '1s/.* admin_epoch="\\([0-9]*\\)".*/\\1/p') && [ -n "$epoch" ] && \
        cibadmin --modify --xml-text "<cib admin_epoch=\\"$((epoch + 1))\\"/>"\
        """);
  }

  /// Allows only this node to be promoted. The constraint is identical to the one from DRBD's
  /// fence-peer handler, so the handler finds it in place and reports the peer as outdated. The
  /// constraint is removed once the peer has caught up.
  public Run allowPromotionOnlyOn(String node) {
    String name = ResourceNames.FENCE + "-" + spec.drbd().resource();
    return Run.asRoot(
        "cibadmin",
        "--modify",
        "--allow-create",
        "-o",
        "constraints",
        "--xml-text",
        """
        <rsc_location rsc="%2$s" id="%1$s-%2$s">\
        <rule role="Master" score="-INFINITY" id="%1$s-rule-%2$s">\
        <expression attribute="#uname" operation="ne" value="%3$s" id="%1$s-expr-%2$s"/>\
        </rule></rsc_location>\
        """
            .formatted(name, ResourceNames.DRBD_CLONE, node));
  }

  /// Removes the DRBD fencing constraint, so that either node can be promoted.
  public Run allowPromotionOnBoth() {
    String name = ResourceNames.FENCE + "-" + spec.drbd().resource();
    return new DrbdFenceConstraint(name + "-" + ResourceNames.DRBD_CLONE, "").remove();
  }

  /// Forces DRBD to treat Outdated or Consistent data as UpToDate. Pacemaker does not try to
  /// promote such a disk, so it cannot interfere between the commands.
  public List<Run> forceUpToDate() {
    String resource = spec.drbd().resource();
    return List.of(
        // The peer was unreachable a moment ago. If DRBD has reconnected since, the peer has the
        // newer data.
        Run.script(
                """
                case $(drbdadm cstate "$1") in
                  WFConnection | Connecting | StandAlone | Disconnecting | Unconnected | Timeout | BrokenPipe | NetworkFailure | TearDown) ;;
                  *) echo "the peer is connected, so its data is not discarded" >&2; exit 1 ;;
                esac
                exec drbdadm primary --force "$1"
                """,
                resource)
            .withBrief(Message.of("cluster.brief.alone"), "drbdadm primary --force " + resource),
        Run.asRoot("drbdadm", "secondary", resource));
  }
}
