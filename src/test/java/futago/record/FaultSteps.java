package futago.record;

import futago.record.Disk.Incident;
import futago.record.Disk.Mark;
import futago.record.Node.Handler;

/// The faults other than rollbacks, and the owner's actions.
final class FaultSteps {
  private FaultSteps() {}

  static void addTo(Turn turn) {
    if (turn.me().up) {
      addPowerLosses(turn);
      addStandbyFaults(turn);
    } else {
      turn.chance("boots", (_, node, _) -> node.up = true);
      if (turn.now().canAcknowledge(turn.other())) {
        turn.fault(
            Fault.REPLACED_NODE, "is replaced", (_, node, peer) -> replace(turn, node, peer));
      }
    }
    if (turn.me().index == 0) {
      addSharedFaults(turn);
    }
  }

  private static void addPowerLosses(Turn turn) {
    turn.fault(Fault.POWER_LOSS, "loses power", (world, node, _) -> world.powerOff(node));
    Entry request = WitnessSteps.requestOf(turn.now(), turn.me());
    if (!request.isBlank()) {
      turn.fault(
          Fault.POWER_LOSS,
          "loses power after sending a request",
          (world, node, _) -> {
            world.lateRequest = request;
            world.powerOff(node);
          });
    }
  }

  private static void addStandbyFaults(Turn turn) {
    Node me = turn.me();
    if (me.primary || me.diskless || me.handler != Handler.NONE) {
      return;
    }
    if (!turn.other().diskless) {
      turn.fault(Fault.DISK_FAILURE, "loses its disk", FaultSteps::failDisk);
    }
    if (!me.connected && me.disk.mark != Mark.INCONSISTENT) {
      turn.fault(Fault.FORCED_CLAIM, "is chosen by the owner", ServiceSteps::choose);
    }
    if (turn.now().link && turn.other().primary && me.isMirroring()) {
      turn.fault(
          Fault.STANDBY_STOP,
          "stops DRBD",
          (world, node, peer) -> {
            leaveAsOutdated(world, node, peer);
            node.disk.mark = Mark.OUTDATED;
          });
      turn.fault(
          Fault.CUT_DURING_STATE_CHANGE,
          "is cut off while it stops DRBD",
          (world, node, peer) -> {
            leaveAsOutdated(world, node, peer);
            node.disk.incident = Incident.ONE_SIDED_MARK;
          });
    }
    if (DrbdSteps.isResynchronizing(turn.now(), turn.other())) {
      turn.fault(
          Fault.CUT_DURING_STATE_CHANGE,
          "is cut off as its resynchronization ends",
          (world, node, peer) -> {
            DrbdSteps.finishResynchronization(world, peer, node);
            leaveAsOutdated(world, node, peer);
            node.disk.incident = Incident.ONE_SIDED_MARK;
          });
    }
  }

  private static void addSharedFaults(Turn turn) {
    if (turn.now().link) {
      turn.fault(Fault.LINK_CUT, "is cut off from its peer", (world, _, _) -> world.link = false);
    }
    turn.fault(
        Fault.BLACKOUT,
        "and its peer lose power",
        (world, node, peer) -> {
          world.powerOff(node);
          world.powerOff(peer);
        });
    if (!turn.now().witnessIsUnreliable) {
      turn.fault(
          Fault.WITNESS_AWAY,
          "and its peer can no longer count on the witness",
          (world, _, _) -> world.witnessIsUnreliable = true);
    }
    turn.fault(
        Fault.BLANK_WITNESS,
        "and its peer get a blank witness",
        (world, _, _) -> WitnessSteps.change(turn, world, Entry.BLANK));
  }

  private static void leaveAsOutdated(World world, Node node, Node peer) {
    world.link = false;
    peer.disk.peerIsOutdated = true;
    DrbdSteps.disconnect(node);
    DrbdSteps.disconnect(peer);
  }

  private static void failDisk(World world, Node node, Node peer) {
    if (!node.disk.stale && node.disk.incident == Incident.NONE) {
      node.disk.incident = Incident.FAILED;
    }
    if (world.link) {
      peer.peerIsDiskless = true;
      peer.disk.peerIsOutdated = false;
    }
    node.diskless = true;
  }

  private static void replace(Turn turn, Node node, Node peer) {
    node.disk.markAsIncomplete();
    node.agreement = new Agreement();
    outlastMessages(turn, node, peer);
  }

  /// The model's one assumption about time: replacing or restoring a machine and copying the whole
  /// disk to it takes longer than a round of `negotiate` on its peer.
  static void outlastMessages(Turn turn, Node node, Node peer) {
    peer.agreement.receiveFrom(node.agreement);
    peer.agreement.leave &= turn.has(Mutation.LEAVE_OUTLIVES_PEER);
  }
}
