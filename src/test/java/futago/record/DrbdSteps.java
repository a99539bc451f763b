package futago.record;

import futago.record.Disk.Incident;
import futago.record.Disk.Mark;
import futago.record.Node.Handler;

/// DRBD's connection and resynchronization, including the comparison by futago-rollback.
final class DrbdSteps {
  private DrbdSteps() {}

  static void addTo(Turn turn) {
    Node me = turn.me();
    if (me.connected && !turn.now().link) {
      turn.local("notices that its peer is gone", (_, node, _) -> disconnect(node));
    }
    if (canConnectAsSource(me, turn.other())) {
      turn.local("connects", (world, node, peer) -> connect(turn, world, node, peer));
      if (me.handler == Handler.READ) {
        turn.fault(
            Fault.STALLED_HANDLER,
            "connects while its handler stalls",
            (world, node, peer) -> {
              connect(turn, world, node, peer);
              node.hasStalledHandler = true;
            });
      }
    }
    if (isResynchronizing(turn.now(), me)) {
      turn.local("finishes the resynchronization", DrbdSteps::finishResynchronization);
    }
  }

  static void disconnect(Node node) {
    node.connected = node.peerIsDiskless = false;
    if (node.primary && !node.disk.peerIsOutdated && node.handler == Handler.NONE) {
      node.handler = Handler.READ;
    }
  }

  static boolean isResynchronizing(World world, Node source) {
    return world.link && source.isUpToDate() && source.disk.peerIsOutdated;
  }

  static void finishResynchronization(World world, Node source, Node target) {
    source.disk.peerIsOutdated = source.disk.changed = false;
    target.disk = source.disk.copy();
    world.supersedeSnapshots();
  }

  /// Whether each disk has changes of its own, or is in use by a Primary that waits for its
  /// handler.
  static boolean cannotConnect(Node one, Node other) {
    return cannotOverwrite(one, other) && cannotOverwrite(other, one);
  }

  private static boolean cannotOverwrite(Node source, Node target) {
    return !canReplace(source.disk, target.disk)
        || (target.handler == Handler.ALLOW && source.disk.changed)
        || (target.primary
            && target.handler != Handler.NONE
            && (source.primary || needsResynchronization(source.disk, target.disk)));
  }

  private static boolean canReplace(Disk source, Disk target) {
    return source.mark != Mark.INCONSISTENT && !target.changed && !hasGoneBack(source, target);
  }

  private static boolean hasGoneBack(Disk disk, Disk other) {
    return disk.superseded && (!other.superseded || (disk.stale && !other.stale));
  }

  private static boolean needsResynchronization(Disk source, Disk target) {
    return source.changed || target.mark == Mark.INCONSISTENT || hasGoneBack(target, source);
  }

  private static boolean canConnectAsSource(Node source, Node target) {
    if (!isListening(source) || !isListening(target) || source.diskless) {
      return false;
    }
    return target.diskless
        || (canReplace(source.disk, target.disk)
            && !(target.primary
                && (source.primary || needsResynchronization(source.disk, target.disk))));
  }

  /// A promotion holds a lock that a new connection needs.
  private static boolean isListening(Node node) {
    return node.up && !node.connected && (node.primary || node.handler == Handler.NONE);
  }

  private static void connect(Turn turn, World world, Node source, Node target) {
    world.link = true;
    boolean resynchronizes = !target.diskless && needsResynchronization(source.disk, target.disk);
    for (Node node : world.nodes) {
      node.connected = true;
      ignoreHandler(turn, world, node);
      // DRBD drops both marks when it connects, even if the peer has no disk to compare with.
      if (!node.diskless) {
        node.disk.peerIsOutdated = false;
        if (node.disk.mark == Mark.OUTDATED) {
          node.disk.mark = Mark.UP_TO_DATE;
        }
      }
    }
    if (target.diskless) {
      source.peerIsDiskless = true;
      if (source.disk.incident == Incident.NONE && source.disk.mark != Mark.INCONSISTENT) {
        source.disk.incident = Incident.MET_DISKLESS_PEER;
      }
    } else if (resynchronizes) {
      source.disk.peerIsOutdated = true;
      source.disk.superseded = false;
      target.disk.markAsIncomplete();
      world.supersedeSnapshots();
    } else {
      source.disk.superseded = target.disk.superseded = false;
      if (!source.disk.stale) {
        source.disk.incident = target.disk.incident = Incident.NONE;
      }
    }
  }

  private static void ignoreHandler(Turn turn, World world, Node node) {
    if (node.handler == Handler.SWAP) {
      world.lateRequest = WitnessSteps.claimOf(world, node);
    }
    if (node.handler != Handler.ALLOW || !turn.has(Mutation.LATE_ANSWER_COUNTS)) {
      node.handler = Handler.NONE;
    }
  }
}
