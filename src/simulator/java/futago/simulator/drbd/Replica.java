package futago.simulator.drbd;

import futago.simulator.machine.BlockDevice;
import futago.simulator.machine.Machine;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;

/// One node's side of a resource that is up. Guarded by the timeline's monitor.
final class Replica {
  /// The minimum KiB that a disconnected Primary has to resync, and the growth per second. Models a
  /// database with occasional writes.
  private static final long LEAST_CHANGED = 64;

  private static final long CHANGED_EACH_SECOND = 4;

  /// KiB per second that a Primary replicates under the same load.
  private static final long SENT_EACH_SECOND = 8;

  final Machine machine;
  ResourceConfig.Host host;

  /// The peer's `on` section, which has the address to connect to.
  ResourceConfig.Host remote;

  ResourceConfig config;
  private final Map<ResourceSection, Map<String, String>> options =
      new EnumMap<>(ResourceSection.class);
  BlockDevice backing;
  BlockDevice device;
  Metadata metadata;
  Dstate disk = Dstate.DISKLESS;
  Cstate connection = Cstate.STAND_ALONE;
  DiskRole role = DiskRole.SECONDARY;
  Replica peer;

  /// The last known state of the peer's disk, used while disconnected.
  Dstate lastPeer = Dstate.UNKNOWN;

  /// The number of disconnects so far.
  int partings;

  /// Until when writes wait for a peer that has gone silent.
  Instant peerTimesOut = Instant.MIN;

  boolean discard;

  /// The remaining and total KiB of the resync.
  long left;

  long whole;
  Instant syncStarted = Instant.EPOCH;
  private Instant aloneSince = Instant.EPOCH;
  private Instant primarySince = Instant.EPOCH;
  long received;
  private long sent;

  Replica(Machine machine, ResourceConfig config, ResourceConfig.Host host) {
    this.machine = machine;
    speakAt(config, host);
    take(config, ResourceSection.DISK);
    take(config, ResourceSection.NET);
  }

  /// The active options of the `disk` or `net` section.
  Map<String, String> options(ResourceSection section) {
    return options.get(section);
  }

  /// The shared secret, or an empty string if peers are not authenticated.
  String secret() {
    return options(ResourceSection.NET).getOrDefault("shared-secret", "");
  }

  /// Applies one section's options from a resource file.
  void take(ResourceConfig file, ResourceSection section) {
    config = file;
    options.put(section, new LinkedHashMap<>(file.options(section)));
  }

  /// Takes the addresses for the next connection from a resource file.
  void speakAt(ResourceConfig file, ResourceConfig.Host here) {
    host = here;
    remote = file.peerOf(here);
  }

  /// The resync rate in KiB per second.
  long rate() {
    return ResourceConfig.rate(options(ResourceSection.DISK).getOrDefault("resync-rate", "40M"));
  }

  DiskRole peerRole() {
    return connection.established() ? peer.role : DiskRole.UNKNOWN;
  }

  Dstate peerDisk() {
    return connection.established() ? peer.disk : lastPeer;
  }

  /// Whether this replica has the given minor number and an attached disk.
  boolean uses(int minor) {
    return host.minor() == minor && disk != Dstate.DISKLESS;
  }

  /// Whether resource fencing is enabled.
  boolean fences() {
    return !fencing().equals("dont-care");
  }

  /// The fencing policy, which is a `disk` option in DRBD 8.4 and a `net` option in DRBD 9.
  private String fencing() {
    return options(ResourceSection.DISK)
        .getOrDefault("fencing", options(ResourceSection.NET).getOrDefault("fencing", "dont-care"));
  }

  /// Whether writes are suspended, and no new generation starts, until the peer is fenced.
  boolean waitsForFencing() {
    return fencing().equals("resource-and-stonith") && lastPeer == Dstate.UNKNOWN;
  }

  /// Whether the peer must be outdated before this node can be promoted.
  boolean mustFence() {
    return role == DiskRole.SECONDARY
        && fences()
        && !connection.established()
        && lastPeer == Dstate.UNKNOWN
        && disk.compareTo(Dstate.CONSISTENT) >= 0;
  }

  /// Upgrades a Consistent disk to UpToDate.
  void trustItself() {
    if (disk == Dstate.CONSISTENT) {
      disk = Dstate.UP_TO_DATE;
    }
  }

  /// Marks this Secondary Outdated on a clean disconnect from a Primary that uses resource fencing.
  void outdateFor(Replica primary) {
    if (primary.role == DiskRole.PRIMARY
        && primary.fences()
        && role == DiskRole.SECONDARY
        && disk.compareTo(Dstate.OUTDATED) > 0) {
      disk = Dstate.OUTDATED;
    }
  }

  Handshake.Side side() {
    return new Handshake.Side(
        metadata == null ? Generations.JUST_CREATED : metadata.generations,
        disk,
        role,
        metadata != null && metadata.crashed,
        discard,
        metadata != null
            && !metadata.changedAlone
            && options(ResourceSection.NET)
                .getOrDefault("after-sb-0pri", "disconnect")
                .equals("discard-zero-changes"));
  }

  /// Records whether this node has writes that the peer lacks.
  void noteChanges() {
    if (metadata != null && !aloneSince.equals(Instant.EPOCH) && device.wasMounted()) {
      metadata.changedAlone = true;
    }
  }

  /// Writes the current state to the metadata.
  void note() {
    if (metadata != null) {
      noteChanges();
      metadata.note(disk, role, connection.established(), peerDisk());
    }
  }

  /// Records when a Primary started to write without its peer.
  void alone(Instant now) {
    if (aloneSince.equals(Instant.EPOCH)) {
      aloneSince = now;
    }
  }

  void becomesPrimary(Instant now) {
    role = DiskRole.PRIMARY;
    primarySince = now;
  }

  void becomesSecondary(Instant now) {
    sent = sent(now);
    role = DiskRole.SECONDARY;
  }

  /// KiB that the peer lacks.
  long outOfSync(Instant now) {
    if (connection.synchronising()) {
      return left;
    }
    if (disk == Dstate.INCONSISTENT && left == 0) {
      return kibibytes();
    }
    return aloneSince.equals(Instant.EPOCH) || connection.established()
        ? left
        : Math.min(kibibytes(), LEAST_CHANGED + seconds(aloneSince, now) * CHANGED_EACH_SECOND);
  }

  void metPeer() {
    aloneSince = Instant.EPOCH;
    // The handshake has shown which data is current, so Consistent and Outdated no longer apply.
    if (disk == Dstate.CONSISTENT || disk == Dstate.OUTDATED) {
      disk = Dstate.UP_TO_DATE;
    }
  }

  /// KiB that were written here and sent to the peer.
  long sent(Instant now) {
    return sent + (role == DiskRole.PRIMARY ? seconds(primarySince, now) * SENT_EACH_SECOND : 0);
  }

  /// KiB received from the peer.
  long received(Instant now) {
    boolean follows = peerRole() == DiskRole.PRIMARY && connection == Cstate.CONNECTED;
    return received + (follows ? peer.sent(now) : 0);
  }

  void sends(long kibibytes) {
    sent += kibibytes;
  }

  /// The usable device size. Internal metadata at the end of the disk takes one bit per 4 KiB, plus
  /// the activity log and a superblock.
  long kibibytes() {
    long all = backing == null ? 0 : backing.bytes() / 1024;
    return all - (all + 32767) / 32768 - 36;
  }

  private static long seconds(Instant since, Instant now) {
    return Math.max(0, Duration.between(since, now).toSeconds());
  }
}
