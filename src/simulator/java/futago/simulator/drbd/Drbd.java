package futago.simulator.drbd;

import futago.simulator.machine.BlockDevice;
import futago.simulator.machine.BlockDevices;
import futago.simulator.machine.Machine;
import futago.simulator.machine.Network;
import futago.simulator.machine.Timeline;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;

/// The simulated DRBD kernel module of a machine. It tracks the resources that are up and rejects
/// invalid state changes with the real module's messages. Guarded by the timeline's monitor.
public final class Drbd {
  final Machine machine;
  final Timeline timeline;
  final FutagoRecord record;
  private final DrbdWire wire;
  private DrbdFlavour flavour;
  private final Map<Integer, Replica> replicas = new TreeMap<>();
  private final Map<String, Metadata> metadata = new HashMap<>();

  Drbd(Machine machine, Timeline timeline, DrbdWire wire, DrbdFlavour flavour) {
    this.machine = machine;
    this.timeline = timeline;
    this.wire = wire;
    this.flavour = flavour;
    this.record = new FutagoRecord(this);
    wire.join(this);
    machine.files().trouble().suspendWhile(this::suspendsWrites);
    machine.onPower(on -> {
      if (!on) {
        powerLost();
      }
    });
  }

  private boolean suspendsWrites() {
    synchronized (timeline) {
      return all().stream()
          .filter(replica -> replica.role == DiskRole.PRIMARY && !replica.connection.established())
          .anyMatch(replica ->
              replica.waitsForFencing() || timeline.now().isBefore(replica.peerTimesOut));
    }
  }

  Network network() {
    return wire.network();
  }

  DrbdFlavour flavour() {
    return flavour;
  }

  /// Replaces the in-tree module with another build.
  void becomes(DrbdFlavour other) {
    flavour = other;
  }

  List<Replica> all() {
    return List.copyOf(replicas.values());
  }

  Optional<Replica> up(String resource) {
    return replicas.values().stream()
        .filter(each -> each.config.name().equals(resource))
        .findFirst();
  }

  /// Returns the resource, or fails like `drbdsetup` if it is not up.
  Replica needed(String resource) throws DrbdRefusal {
    return up(resource).orElseThrow(() -> DrbdRefusal.failure(127, "Device minor not allocated"));
  }

  /// The metadata on a disk, or empty if it has none.
  Optional<Metadata> metadataOn(BlockDevice disk) {
    return Optional.ofNullable(metadata.get(disk.path()))
        .filter(there -> disk.trailer().equals("drbd"));
  }

  /// Writes fresh metadata to a disk.
  void createMetadata(BlockDevice disk) {
    metadata.put(disk.path(), new Metadata());
    disk.trail("drbd");
  }

  /// Attaches and connects a resource, unless it is up.
  void bringUp(ResourceConfig config, ResourceConfig.Host host) throws DrbdRefusal {
    if (up(config.name()).isEmpty()) {
      connect(attach(config, host), false);
    }
  }

  Replica attach(ResourceConfig config, ResourceConfig.Host host) throws DrbdRefusal {
    Replica replica =
        replicas.computeIfAbsent(host.minor(), _ -> new Replica(machine, config, host));
    if (replica.disk != Dstate.DISKLESS) {
      throw DrbdRefusal.failure(124, "Device is attached to a disk (use detach first)");
    }
    BlockDevices devices = machine.part(BlockDevices.class);
    BlockDevice backing =
        devices
            .find(host.disk())
            .orElseThrow(() -> DrbdRefusal.failure(104, "Can not open backing device."));
    if (!backing.holder().isEmpty()) {
      throw DrbdRefusal.failure(
          114, "Lower device is already claimed. This usually means it is mounted.");
    }
    Metadata found =
        metadataOn(backing)
            .orElseThrow(() ->
                DrbdRefusal.failure(
                    119,
                    "No valid meta-data signature found.\n\n"
                        + "\t==> Use 'drbdadm create-md res' to initialize meta-data area."
                        + " <==\n"));
    replica.backing = backing;
    replica.metadata = found;
    replica.metadata.attached();
    replica.disk = found.disk();
    replica.lastPeer = found.peerOld ? Dstate.OUTDATED : Dstate.UNKNOWN;
    if (!replica.fences() || found.peerOld) {
      replica.trustItself();
    }
    replica.device = new BlockDevice(host.device(), replica.kibibytes() * 1024);
    replica.device.share(backing);
    replica.device.heldBy("drbd-secondary");
    backing.heldBy("drbd");
    devices.add(replica.device);
    replica.note();
    return replica;
  }

  void connect(Replica replica, boolean discard) throws DrbdRefusal {
    if (replica.connection != Cstate.STAND_ALONE) {
      throw DrbdRefusal.failure(125, "Device has a net-config (use disconnect first)");
    }
    if (discard && replica.role == DiskRole.PRIMARY) {
      throw DrbdRefusal.failure(123, "--discard-my-data not allowed when primary.");
    }
    replica.discard = discard;
    replica.connection = Cstate.WF_CONNECTION;
    wire.tryConnect(replica);
  }

  void disconnect(Replica replica) {
    if (replica.connection.established()) {
      // With resource fencing, a Secondary that disconnects from a Primary becomes Outdated.
      replica.outdateFor(replica.peer);
      replica.peer.outdateFor(replica);
    }
    wire.drop(replica);
    replica.connection = Cstate.STAND_ALONE;
    replica.note();
  }

  /// Records that a Primary continues to write without its peer.
  void writesAlone(Replica primary) {
    wire.writesAlone(primary);
  }

  void primary(Replica replica, boolean force) throws DrbdRefusal {
    if (replica.role == DiskRole.PRIMARY) {
      return;
    }
    if (replica.peerRole() == DiskRole.PRIMARY) {
      throw DrbdRefusal.stateChange(-1, "Multiple primaries not allowed by config", 11);
    }
    boolean throughPeer = replica.peerDisk() == Dstate.UP_TO_DATE;
    if (replica.lastPeer == Dstate.OUTDATED) {
      replica.trustItself();
    }
    if (replica.disk != Dstate.UP_TO_DATE && !throughPeer) {
      if (!force || replica.disk == Dstate.DISKLESS) {
        throw DrbdRefusal.stateChange(-2, "Need access to UpToDate data", 17);
      }
      replica.disk = Dstate.UP_TO_DATE;
      Generations declared = replica.metadata.generations.declaredGood(ThreadLocalRandom.current());
      replica.metadata.generations = declared;
    }
    if (replica.mustFence()) {
      if (!force) {
        throw DrbdRefusal.stateChange(-7, "Refusing to be Primary while peer is not outdated", 11);
      }
      replica.lastPeer = Dstate.OUTDATED;
    }
    if (replica.disk != Dstate.UP_TO_DATE) {
      // Blocks that are not yet on the local disk are read from the peer.
      replica.device.share(replica.peer.backing);
    }
    replica.becomesPrimary(timeline.now());
    replica.device.heldBy("");
    if (!replica.connection.established()) {
      wire.writesAlone(replica);
    } else if (replica.peerDisk() == Dstate.INCONSISTENT && !replica.connection.synchronising()) {
      wire.startSync(replica, replica.peer, true);
    }
    replica.note();
    wire.notePeerOf(replica);
  }

  void secondary(Replica replica) throws DrbdRefusal {
    if (replica.role == DiskRole.SECONDARY) {
      return;
    }
    if (!replica.device.holder().isEmpty()) {
      throw DrbdRefusal.stateChange(-12, "Device is held open by someone", 11);
    }
    replica.becomesSecondary(timeline.now());
    replica.device.heldBy("drbd-secondary");
    replica.note();
    wire.notePeerOf(replica);
  }

  void detach(Replica replica) throws DrbdRefusal {
    if (replica.disk == Dstate.DISKLESS) {
      return;
    }
    if (replica.role == DiskRole.PRIMARY && replica.peerDisk() != Dstate.UP_TO_DATE) {
      throw DrbdRefusal.stateChange(-2, "Need access to UpToDate data", 17);
    }
    replica.note();
    replica.disk = Dstate.DISKLESS;
    replica.backing.part();
    replica.backing.heldBy("");
    replica.metadata = null;
    wire.notePeerOf(replica);
  }

  /// Takes a resource down, if it is up.
  void down(String resource) throws DrbdRefusal {
    Replica replica = up(resource).orElse(null);
    if (replica == null) {
      return;
    }
    secondary(replica);
    disconnect(replica);
    detach(replica);
    machine.part(BlockDevices.class).remove(replica.host.device());
    replicas.remove(replica.host.minor());
  }

  private void powerLost() {
    synchronized (timeline) {
      for (Replica replica : all()) {
        replica.noteChanges();
        wire.lose(replica);
        if (replica.backing != null) {
          replica.backing.part();
          replica.backing.heldBy("");
          machine.part(BlockDevices.class).remove(replica.host.device());
        }
      }
      replicas.clear();
      // `/proc/drbd` disappears with the module.
      machine.files().uninstall("/proc/drbd");
    }
  }
}
