package futago.record;

import futago.record.Disk.Incident;
import futago.record.Entry.Standing;
import java.util.function.IntUnaryOperator;

/// One state of the three machines. Steps change a copy of it.
///
/// The epoch has no number. A request is part of the state only while its epoch is the record's,
/// because it changes nothing afterward.
final class World {
  /// Equal for states that differ only in the names of the nodes.
  record Key(long first, long second, long firstSnapshot, long secondSnapshot, long shared) {
    @Override
    public int hashCode() {
      long hash = first;
      for (long part : new long[] {second, firstSnapshot, secondSnapshot, shared}) {
        hash = Long.rotateLeft(hash * 0x9e3779b97f4a7c15L, 29) + part;
      }
      return Long.hashCode(hash * 0x9e3779b97f4a7c15L);
    }
  }

  final Node[] nodes = new Node[2];

  /// Null if a node has no snapshot. A snapshot that includes the memory is `up`.
  final Node[] snapshots = new Node[2];

  /// DRBD's connection really works.
  boolean link;

  Entry record;

  /// A change whose sender no longer waits, or `BLANK`. One is enough, because only one can
  /// succeed.
  Entry lateRequest = Entry.BLANK;

  Entry recordSnapshot = Entry.BLANK;

  /// From now on, any request of either node might fail.
  boolean witnessIsUnreliable;

  int faultsLeft;
  int promisesLeft;

  /// Returns a healthy cluster whose first node is active.
  static World healthy(Scenario scenario) {
    var world = new World();
    for (int i = 0; i < 2; i++) {
      var node = new Node(i, new Disk(), new Agreement());
      world.nodes[i] = node;
      node.up = node.connected = true;
      node.primary = node.admitted = i == 0;
    }
    world.link = true;
    world.record = new Entry(Entry.BOTH, 0);
    world.witnessIsUnreliable = scenario.unlimited().contains(Fault.WITNESS_AWAY);
    world.faultsLeft = scenario.budget();
    world.promisesLeft = scenario.promises();
    world.normalize();
    return world;
  }

  World copy() {
    var copy = new World();
    for (int i = 0; i < 2; i++) {
      copy.nodes[i] = nodes[i].copy();
      copy.snapshots[i] = snapshots[i] == null ? null : snapshots[i].copy();
    }
    copy.link = link;
    copy.record = record;
    copy.lateRequest = lateRequest;
    copy.recordSnapshot = recordSnapshot;
    copy.witnessIsUnreliable = witnessIsUnreliable;
    copy.faultsLeft = faultsLeft;
    copy.promisesLeft = promisesLeft;
    return copy;
  }

  Node peerOf(Node node) {
    return nodes[1 - node.index];
  }

  Standing standingOf(Node node) {
    return record.judge(node);
  }

  /// Whether DRBD completes a write. It waits for the peer, unless it has marked that as outdated.
  boolean canWrite(Node node) {
    return node.primary && (node.connected ? link : node.disk.peerIsOutdated);
  }

  boolean canAcknowledge(Node node) {
    return node.admitted && canWrite(node);
  }

  /// Whether the node can get to serve without another answer from the witness or from its peer.
  boolean isLetIn(Node node) {
    boolean missedDisconnection = node.primary && node.connected && !link;
    return node.admitted
        || node.granted
        || node.handler == Node.Handler.ALLOW
        || missedDisconnection;
  }

  /// Completes a write, and returns whether it has reached the peer's disk too.
  boolean write(Node node) {
    if (node.isMirroring()) {
      supersedeSnapshots();
      return true;
    }
    node.disk.changed = true;
    return false;
  }

  void supersedeSnapshots() {
    for (Node snapshot : snapshots) {
      if (snapshot != null) {
        snapshot.disk.superseded = true;
      }
    }
  }

  void powerOff(Node node) {
    nodes[node.index] = node.poweredOff();
    link = false;
  }

  void reboot(Node node) {
    powerOff(node);
    nodes[node.index].up = true;
  }

  /// Forgets the differences that no step and no check can observe.
  void normalize() {
    var stamps = new Stamps();
    changeStamps(stamps::note);
    changeStamps(stamps::renumber);
    for (Node node : nodes) {
      node.agreement.renumberTokens(peerOf(node).agreement);
      node.mirrored = node.isMirroring() || (node.mirrored && node.connected);
      closeIncident(node);
    }
  }

  private void changeStamps(IntUnaryOperator change) {
    for (int i = 0; i < 2; i++) {
      nodes[i].disk.stamp = change.applyAsInt(nodes[i].disk.stamp);
      nodes[i].reportedStamp = change.applyAsInt(nodes[i].reportedStamp);
      if (snapshots[i] != null) {
        snapshots[i].disk.stamp = change.applyAsInt(snapshots[i].disk.stamp);
      }
    }
    record = record.withStamp(change);
    lateRequest = lateRequest.withStamp(change);
    recordSnapshot = recordSnapshot.withStamp(change);
  }

  /// An incident excuses nothing once the protocol has had its chance to deal with it.
  private void closeIncident(Node node) {
    boolean isOlder = standingOf(node) == Standing.OLDER;
    boolean isShutOut = isOlder && !isLetIn(node);
    Incident incident = node.disk.incident;
    node.disk.incident =
        switch (incident) {
          case FAILED ->
              isShutOut || (node.agreement.promised && node.diskless) ? Incident.NONE : incident;
          case ONE_SIDED_MARK, MET_DISKLESS_PEER, RECORD_RESTORED ->
              isShutOut ? Incident.NONE : incident;
          case RECENT_SNAPSHOT, RESUMED -> isShutOut ? Incident.OLD_SNAPSHOT : incident;
          case NONE, OLD_SNAPSHOT, CHOSEN, ABANDONED -> incident;
        };
    if (incident == Incident.ABANDONED && !isOlder) {
      node.overtaken = isLetIn(node);
    }
  }

  Key key() {
    long[] packed = {nodes[0].pack(), nodes[1].pack()};
    Node first = nodes[packed[0] <= packed[1] ? 0 : 1];
    Node second = peerOf(first);
    Bits shared =
        new Bits().add(link).add(witnessIsUnreliable).add(faultsLeft, 3).add(promisesLeft, 2);
    record.addTo(shared, first, second);
    lateRequest.addTo(shared, first, second);
    recordSnapshot.addTo(shared, first, second);
    return new Key(
        packed[first.index],
        packed[second.index],
        packSnapshot(first),
        packSnapshot(second),
        shared.value());
  }

  private long packSnapshot(Node node) {
    return snapshots[node.index] == null ? -1 : snapshots[node.index].pack();
  }
}
