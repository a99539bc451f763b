package futago.simulator.drbd;

import futago.simulator.machine.Machine;
import futago.simulator.machine.Network;
import futago.simulator.machine.PacketFilter;
import futago.simulator.machine.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/// The replication link between the two sides of a resource: connects them, detects connection loss
/// and runs resyncs. All machines share one instance. Guarded by the timeline's monitor.
public final class DrbdWire {
  private static final Duration TICK = Duration.ofSeconds(1);

  /// How long a write waits for a silent peer, as measured in the lab.
  private static final Duration PEER_TIMEOUT = Duration.ofMillis(6500);

  private final Network network;
  private final Timeline timeline;
  private final List<Drbd> nodes = new ArrayList<>();
  private Instant lastTick;

  /// @param network the network that connects the machines
  public DrbdWire(Network network, Timeline timeline) {
    this.network = network;
    this.timeline = timeline;
  }

  Network network() {
    return network;
  }

  void join(Drbd drbd) {
    synchronized (timeline) {
      nodes.add(drbd);
      if (nodes.size() == 1) {
        lastTick = timeline.now();
        timeline.after(TICK, this::tick);
      }
    }
  }

  private void tick() {
    timeline.after(TICK, this::tick);
    Duration passed = Duration.between(lastTick, timeline.now());
    lastTick = timeline.now();
    for (Drbd node : nodes) {
      for (Replica replica : node.all()) {
        if (replica.connection.established() && !reaches(replica, replica.peer)) {
          lose(replica);
        } else if (replica.connection == Cstate.WF_CONNECTION) {
          tryConnect(replica);
        } else if (replica.connection == Cstate.SYNC_SOURCE) {
          synchronise(replica, passed);
        }
      }
    }
  }

  private boolean reaches(Replica one, Replica other) {
    return network.connects(
            one.machine, other.machine, FutagoTunnel.carrier(one.machine, other.host.address()))
        && !network.blocks(other.host.port())
        && letsIn(other, one)
        && letsIn(one, other);
  }

  private static boolean letsIn(Replica replica, Replica caller) {
    return replica
        .machine
        .part(PacketFilter.class)
        .lets("tcp", replica.host.port(), caller.host.address());
  }

  /// Connects a replica to its peer, if the peer is waiting for a connection.
  void tryConnect(Replica replica) {
    peerOf(replica)
        .filter(peer -> peer.connection == Cstate.WF_CONNECTION && reaches(replica, peer))
        .ifPresent(peer -> meet(replica, peer));
  }

  /// Finds the peer by address and port, because the protocol does not transmit the resource name.
  private Optional<Replica> peerOf(Replica replica) {
    ResourceConfig.Host wanted = replica.remote;
    Optional<Machine> machine =
        network.whoHas(FutagoTunnel.carrier(replica.machine, wanted.address()), replica.machine);
    return nodes.stream()
        .filter(node -> machine.isPresent() && machine.get() == node.machine)
        .filter(node -> node.machine != replica.machine)
        .flatMap(node -> node.all().stream())
        .filter(peer -> {
          return peer.host.port() == wanted.port()
              && peer.host.address().equals(wanted.address())
              && peer.remote.address().equals(replica.host.address());
        })
        .findFirst();
  }

  private void meet(Replica one, Replica other) {
    Handshake found =
        one.secret().equals(other.secret())
            ? Handshake.of(one.side(), other.side())
            : Handshake.STRANGERS;
    switch (found) {
      case STRANGERS, SPLIT_BRAIN, UNRELATED, NO_SOURCE, PRIMARY_AS_TARGET -> {
        for (Replica side : List.of(one, other)) {
          side.connection = Cstate.STAND_ALONE;
          side.note();
        }
        return;
      }
      case IN_SYNC -> {
        introduce(one, other);
        join(one, other);
      }
      case SOURCE, FULL_SOURCE -> {
        introduce(one, other);
        startSync(one, other, found == Handshake.FULL_SOURCE);
      }
      case TARGET, FULL_TARGET -> {
        introduce(one, other);
        startSync(other, one, found == Handshake.FULL_TARGET);
      }
    }
    one.note();
    other.note();
  }

  private static void introduce(Replica one, Replica other) {
    for (Replica side : List.of(one, other)) {
      side.connection = Cstate.CONNECTED;
      side.discard = false;
      if (side.metadata != null) {
        side.metadata.crashed = false;
      }
    }
    one.peer = other;
    other.peer = one;
  }

  /// Connects two replicas that have identical data, so that writes to one appear on both.
  private static void join(Replica one, Replica other) {
    one.metPeer();
    other.metPeer();
    if (one.disk != Dstate.UP_TO_DATE || other.disk != Dstate.UP_TO_DATE) {
      return;
    }
    one.metadata.changedAlone = false;
    other.metadata.changedAlone = false;
    Replica from = other.role == DiskRole.PRIMARY ? other : one;
    Replica to = from == one ? other : one;
    to.backing.share(from.backing);
    to.device.share(from.backing);
  }

  void startSync(Replica source, Replica target, boolean everything) {
    Generations begun = source.metadata.generations.syncBegun(ThreadLocalRandom.current());
    long changed =
        everything ? source.kibibytes() : Math.max(source.left, source.outOfSync(timeline.now()));
    source.metadata.generations = begun;
    target.metadata.generations = target.metadata.generations.targetOf(begun);
    if (target.backing != null && target.disk == Dstate.UP_TO_DATE) {
      target.backing.part();
      target.device.share(target.backing);
    }
    target.disk = Dstate.INCONSISTENT;
    source.connection = Cstate.SYNC_SOURCE;
    target.connection = Cstate.SYNC_TARGET;
    for (Replica side : List.of(source, target)) {
      side.metPeer();
      side.whole = Math.max(4, changed);
      side.left = side.whole;
      side.syncStarted = timeline.now();
      side.note();
    }
  }

  private void synchronise(Replica source, Duration passed) {
    long done = Math.min(source.left, Math.max(4, source.rate() * passed.toMillis() / 1000));
    source.left -= done;
    source.sends(done);
    source.peer.left = source.left;
    source.peer.received += done;
    if (source.left == 0) {
      finish(source, source.peer);
    }
  }

  private void finish(Replica source, Replica target) {
    Generations inSync = source.metadata.generations.inSync();
    source.metadata.generations = inSync;
    target.metadata.generations = inSync;
    target.disk = Dstate.UP_TO_DATE;
    source.connection = Cstate.CONNECTED;
    target.connection = Cstate.CONNECTED;
    target.backing.share(source.backing);
    target.device.share(source.backing);
    source.metadata.changedAlone = false;
    target.metadata.changedAlone = false;
    source.note();
    target.note();
    Drbd there = target.machine.part(Drbd.class);
    timeline.work(
        Duration.ZERO,
        () -> Fencing.call(there, target.config.name(), "after-resync-target"),
        _ -> {});
    Drbd here = source.machine.part(Drbd.class);
    if (here.flavour().nine()) {
      timeline.work(
          Duration.ZERO, () -> Fencing.call(here, source.config.name(), "unfence-peer"), _ -> {});
    }
  }

  /// Drops a connection that has gone silent, which real DRBD notices only after a timeout.
  void lose(Replica replica) {
    if (replica.connection.established()) {
      Stream.of(replica, replica.peer)
          .filter(side -> side.role == DiskRole.PRIMARY)
          .forEach(side -> side.peerTimesOut = timeline.now().plus(PEER_TIMEOUT));
    }
    drop(replica);
  }

  /// Drops the connection of a replica, whose machine might have lost power. Both sides return to
  /// `WFConnection`.
  void drop(Replica replica) {
    if (!replica.connection.established()) {
      return;
    }
    Replica peer = replica.peer;
    boolean shared = replica.connection == Cstate.CONNECTED;
    replica.connection = Cstate.WF_CONNECTION;
    peer.connection = Cstate.WF_CONNECTION;
    if (shared && peer.backing != null && replica.backing != null) {
      // The side that keeps writing retains the mounted contents; the other side gets a snapshot.
      Replica leaves =
          (peer.role == DiskRole.PRIMARY && peer.machine.isOn()) || !replica.machine.isOn()
              ? replica
              : peer;
      leaves.backing.part();
      leaves.device.share(leaves.backing);
    }
    for (Replica side : List.of(replica, peer)) {
      Dstate last = side.peer.disk;
      side.lastPeer =
          last == Dstate.INCONSISTENT || last == Dstate.OUTDATED ? last : Dstate.UNKNOWN;
      side.partings++;
      if (!side.machine.isOn()) {
        continue;
      }
      side.note();
      if (side.role == DiskRole.PRIMARY) {
        if (!side.waitsForFencing()) {
          writesAlone(side);
        }
        if (side.fences() && side.lastPeer == Dstate.UNKNOWN) {
          Fencing.peerLost(side.machine.part(Drbd.class), side);
        }
      }
    }
  }

  /// Starts a new data generation for a Primary that writes without its peer.
  void writesAlone(Replica primary) {
    primary.alone(timeline.now());
    if (primary.metadata != null) {
      primary.metadata.generations =
          primary.metadata.generations.withoutPeer(ThreadLocalRandom.current());
    }
  }

  /// Updates the peer's metadata after a state change of this replica.
  void notePeerOf(Replica replica) {
    if (replica.connection.established()) {
      replica.peer.note();
    }
  }
}
