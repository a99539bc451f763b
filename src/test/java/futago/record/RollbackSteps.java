package futago.record;

import futago.record.Disk.Incident;
import futago.record.Entry.Standing;
import futago.record.Node.Handler;

/// Snapshots of the three machines. Taking one counts as the fault, and it can be restored once.
final class RollbackSteps {
  private RollbackSteps() {}

  static void addTo(Turn turn) {
    Node me = turn.me();
    if (turn.now().snapshots[me.index] != null) {
      turn.chance("is restored from its snapshot", (world, node, _) -> restore(turn, world, node));
    } else if (me.up) {
      turn.fault(
          Fault.DISK_ROLLBACK,
          "gets a snapshot of its disks",
          (world, node, _) -> world.snapshots[node.index] = snapshotOfDisks(node));
      if (me.admitted && me.handler == Handler.NONE) {
        turn.fault(
            Fault.MEMORY_ROLLBACK,
            "gets a snapshot with its memory",
            (world, node, _) -> world.snapshots[node.index] = snapshotWithMemory(node));
      }
    }
    if (me.index != 0) {
      return;
    }
    if (turn.now().recordSnapshot.isBlank()) {
      turn.fault(
          Fault.WITNESS_ROLLBACK,
          "sees the witness get a snapshot",
          (world, _, _) -> world.recordSnapshot = world.record);
    } else {
      turn.chance("sees the witness restored", (world, _, _) -> restoreRecord(turn, world));
    }
  }

  /// The promise's token is dropped, because the peer's has no lasting number.
  private static Node snapshotOfDisks(Node node) {
    Node snapshot = node.poweredOff();
    snapshot.agreement.promise = Agreement.NO_TOKEN;
    return snapshot;
  }

  private static Node snapshotWithMemory(Node node) {
    Node snapshot = snapshotOfDisks(node);
    snapshot.up = snapshot.primary = snapshot.admitted = snapshot.overtaken = true;
    snapshot.connected = node.connected;
    snapshot.mirrored = node.mirrored;
    snapshot.peerIsDiskless = node.peerIsDiskless;
    snapshot.agreement.leave = node.agreement.leave;
    return snapshot;
  }

  private static void restore(Turn turn, World world, Node old) {
    Node node = world.snapshots[old.index];
    world.nodes[old.index] = node;
    world.snapshots[old.index] = null;
    world.link = false;
    boolean hasPermission = node.up && (node.disk.peerIsOutdated || node.agreement.leave);
    node.disk.incident = hasPermission ? Incident.RESUMED : ageOf(world, node);
    Node peer = world.peerOf(node);
    if (node.disk.stale && peer.disk.stale && peer.disk.incident == Incident.NONE) {
      // The last current copy is gone.
      peer.disk.incident = ageOf(world, peer);
    }
    FaultSteps.outlastMessages(turn, node, peer);
  }

  private static Incident ageOf(World world, Node node) {
    boolean isOlder = world.standingOf(node) == Standing.OLDER;
    return isOlder ? Incident.OLD_SNAPSHOT : Incident.RECENT_SNAPSHOT;
  }

  private static void restoreRecord(Turn turn, World world) {
    for (Node node : world.nodes) {
      if (world.standingOf(node) != Standing.HOLDER) {
        node.disk.incident = Incident.RECORD_RESTORED;
      }
    }
    WitnessSteps.change(turn, world, world.recordSnapshot);
    world.recordSnapshot = Entry.BLANK;
  }
}
