package futago.record;

import futago.record.Disk.Incident;
import futago.record.Entry.Standing;
import futago.record.Node.Handler;
import futago.record.Node.Report;

/// Pacemaker's promotions and demotions, `admit` of `gates.sh`, and the clients' writes.
///
/// Pacemaker is not trusted. It promotes whatever DRBD lets it, which includes the lone start. It
/// only refrains from promoting beside an active node as long as that is sure of the witness's
/// vote.
final class ServiceSteps {
  private ServiceSteps() {}

  static void addTo(Turn turn) {
    Node me = turn.me();
    if (me.handler == Handler.NONE) {
      if (me.primary) {
        turn.local("is demoted", (_, node, _) -> demote(node));
      } else if (me.isUpToDate()) {
        promote(turn);
      }
    }
    if (me.primary && !me.admitted) {
      admit(turn);
    }
    if (turn.now().canAcknowledge(me) && !me.disk.stale) {
      turn.local("acknowledges a write", ServiceSteps::acknowledge);
    }
  }

  private static void promote(Turn turn) {
    Node me = turn.me();
    if (me.connected) {
      if (turn.now().link && !turn.other().primary) {
        turn.local("is promoted with its peer", (_, node, _) -> node.primary = true);
      }
    } else if (!turn.other().primary || turn.now().witnessIsUnreliable) {
      if (me.disk.peerIsOutdated) {
        turn.local("is promoted, as its peer is outdated", (_, node, _) -> node.promoteAlone());
      } else {
        HandlerSteps.beginTakeover(turn);
      }
    }
  }

  private static void demote(Node node) {
    node.primary = node.admitted = node.granted = node.forced = node.overtaken = false;
    if (node.report == Report.WRITE_STAMP) {
      node.endReport();
    }
  }

  private static void admit(Turn turn) {
    Node me = turn.me();
    if (me.forced) {
      if (turn.now().canWrite(me)) {
        int highest = Math.max(me.disk.stamp, turn.now().record.stamp());
        turn.answer("forces its claim", (world, node, _) -> force(turn, world, node, highest));
        turn.silence(
            "forces its claim without the witness",
            (world, node, _) -> force(turn, world, node, node.disk.stamp));
      }
    } else if (me.granted) {
      turn.local("is admitted after its claim", (_, node, _) -> start(node));
    } else {
      Standing standing = turn.now().standingOf(me);
      boolean peerHasCompared =
          !me.peerIsDiskless || me.mirrored || turn.has(Mutation.DISKLESS_PEER_CONFIRMS);
      boolean peerConfirms =
          (me.connected && peerHasCompared) || turn.has(Mutation.ADMISSION_WITHOUT_SECOND_MACHINE);
      boolean mayServe =
          switch (standing) {
            case HOLDER, BEHIND -> true;
            case OLDER -> turn.has(Mutation.ADMISSION_IGNORES_STAMP);
            case BLANK -> peerConfirms;
          };
      if (mayServe) {
        turn.answer("is admitted", (_, node, _) -> start(node));
      }
      if (peerConfirms && !turn.has(Mutation.ADMISSION_NEEDS_WITNESS)) {
        turn.silence("is admitted without the witness", (_, node, _) -> start(node));
      }
    }
  }

  private static void force(Turn turn, World world, Node node, int highest) {
    if (!turn.has(Mutation.FORCED_CLAIM_KEEPS_STAMP)) {
      node.disk.stamp = Stamps.afterForcedClaim(highest);
    }
    if (world.write(node)) {
      world.peerOf(node).disk.stamp = node.disk.stamp;
    }
    if (highest >= world.record.stamp()) {
      node.disk.incident = Incident.CHOSEN;
    }
    start(node);
  }

  private static void start(Node node) {
    node.admitted = true;
    node.granted = node.forced = false;
  }

  private static void acknowledge(World world, Node node, Node peer) {
    if (!world.write(node) && !peer.disk.stale) {
      peer.disk.stale = true;
      // The incident might be why this node writes alone, while its peer is allowed to as well.
      if (peer.disk.incident == Incident.NONE) {
        peer.disk.incident = node.disk.incident;
      }
    }
    for (Node snapshot : world.snapshots) {
      if (snapshot != null) {
        snapshot.disk.stale = true;
      }
    }
  }

  /// `serve-old-data` and `repair`. From here on, the chosen copy counts as the current one.
  static void choose(World world, Node node, Node peer) {
    node.disk.mark = Disk.Mark.UP_TO_DATE;
    node.promoteAlone();
    node.forced = true;
    node.disk.stale = false;
    node.disk.incident = Incident.NONE;
    peer.disk.stale = true;
    peer.disk.incident = Incident.ABANDONED;
    peer.overtaken = world.isLetIn(peer);
    peer.forced = false;
  }
}
