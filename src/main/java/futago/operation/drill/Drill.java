package futago.operation.drill;

import futago.operation.drill.Expectation.Place;
import futago.operation.drill.Expectation.Service;
import futago.spec.ClusterSpec;
import futago.text.Message;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A failure that can be injected on purpose. The constants are in display order, from harmless to
/// disruptive.
public enum Drill {
  /// A planned switchover.
  SWITCHOVER("switchover", Place.MOVES, Service.BREAKS, Effect.SERVED, 5, false),
  /// PostgreSQL is killed once.
  KILL("kill", Place.STAYS, Service.BREAKS, Effect.SERVED_AGAIN, 5, false),
  /// PostgreSQL is killed twice, which reaches Pacemaker's migration threshold.
  KILL_TWICE("kill-twice", Place.MOVES, Service.BREAKS, Effect.SERVED_AGAIN, 5, false),
  /// The virtual IP is removed from the active node.
  VIRTUAL_IP("virtual-ip", Place.STAYS, Service.BREAKS, Effect.SERVED_AGAIN, 5, false),
  /// The file system is unmounted while the database is running.
  UNMOUNT("unmount", Place.EITHER, Service.BREAKS, Effect.SERVED_AGAIN, 5, false),
  /// The standby loses power.
  STANDBY_POWER_OFF(
      "standby-power-off", Place.STAYS, Service.HESITATES, Effect.STANDBY_GONE, 20, false),
  /// The active node loses power.
  POWER_OFF("power-off", Place.MOVES, Service.BREAKS, Effect.SERVED_AGAIN, 5, false),
  /// Both nodes lose power and are powered on again.
  REBOOT_BOTH("reboot-both", Place.EITHER, Service.BREAKS, Effect.SERVED_AGAIN, 5, false),
  /// The DRBD replication link is cut.
  REPLICATION_LINK(
      "replication-link", Place.STAYS, Service.HESITATES, Effect.REPLICATION_CUT, 20, true),
  /// The membership link (Corosync or Heartbeat) is cut, so each node assumes that its peer is
  /// dead.
  CLUSTER_LINK("cluster-link", Place.STAYS, Service.GOES_ON, Effect.PARTITIONED, 60, true),
  /// The replication link is cut, and then the active node, which has kept writing, loses power.
  /// Once it is back and the standby has caught up, Pacemaker can promote either node.
  REPLICATION_LINK_THEN_POWER_OFF(
      "replication-link-then-power-off", Place.EITHER, Service.WAITS, Effect.ACTIVE_GONE, 60, true),
  /// The replication link is cut, both nodes lose power, and the node with stale data boots first.
  BOTH_OFF_OLD_ONE_FIRST(
      "both-off-old-one-first", Place.EITHER, Service.WAITS, Effect.ACTIVE_GONE, 60, true),
  /// The active node is fenced: its fence device power-cycles it.
  FENCE("fence", Place.MOVES, Service.BREAKS, Effect.SERVED_AGAIN, 5, false),
  /// All traffic between the nodes is cut, and one of them is powered off.
  BOTH_LINKS("both-links", Place.EITHER, Service.HELD_UP, Effect.STANDBY_GONE, 60, false),
  /// The file system cannot be unmounted, so the active node is fenced.
  STOP_FAILS("stop-fails", Place.MOVES, Service.BREAKS, Effect.SERVED_AGAIN, 5, false),
  /// The witness is unreachable.
  WITNESS_GONE("witness-gone", Place.STAYS, Service.GOES_ON, Effect.WITNESS_MISSED, 20, false),
  /// PostgreSQL and all its child processes are frozen.
  HANG("hang", Place.STAYS, Service.BREAKS, Effect.SERVED_AGAIN, 5, false),
  /// The active node stops answering clients and ping, and still communicates with its peer.
  CLIENT_PORT("client-port", Place.MOVES, Service.BREAKS, Effect.MOVED, 5, false),
  /// The active node loses its data disk.
  FAILED_DISK("failed-disk", Place.MOVES, Service.BREAKS, Effect.MOVED, 5, true),
  /// The standby loses its data disk.
  STANDBY_FAILED_DISK(
      "standby-failed-disk", Place.STAYS, Service.HESITATES, Effect.SERVED, 20, true),
  /// The active node drops some of the packets that it sends on the replication link.
  PACKET_LOSS("packet-loss", Place.STAYS, Service.HESITATES, Effect.SERVED, 30, false),
  /// Corosync is killed on the standby.
  KILL_COROSYNC("kill-corosync", Place.STAYS, Service.HESITATES, Effect.SERVED, 30, false),
  /// Pacemaker's executor is killed on the active node.
  KILL_PACEMAKER("kill-pacemaker", Place.EITHER, Service.BREAKS, Effect.SERVED_AGAIN, 5, false),
  /// The standby is rebooted cleanly.
  STANDBY_REBOOT("standby-reboot", Place.STAYS, Service.HESITATES, Effect.STANDBY_GONE, 5, false),
  /// The active node is rebooted cleanly.
  REBOOT("reboot", Place.MOVES, Service.BREAKS, Effect.MOVED, 5, false),
  /// The active node loses power together with its fence device.
  PULL_THE_PLUG("pull-the-plug", Place.MOVES, Service.BREAKS, Effect.SERVED_AGAIN, 5, false);

  private final String id;
  private final Place place;
  private final Service service;
  private final Effect effect;
  private final int observationTime;
  private final boolean endangersData;

  /// @param observationTime how many seconds to keep observing after the effect appears; long
  ///   enough to catch late reactions, such as a failover attempt by the peer
  Drill(
      String id,
      Place place,
      Service service,
      Effect effect,
      int observationTime,
      boolean endangersData) {
    this.id = id;
    this.place = place;
    this.service = service;
    this.effect = effect;
    this.observationTime = observationTime;
    this.endangersData = endangersData;
  }

  /// The name used on the command line.
  public String id() {
    return id;
  }

  /// A short title for lists.
  public Message title() {
    return Message.of("drill.title." + id);
  }

  /// What happens and why, in a sentence or two.
  public Message description() {
    return Message.of("drill.story." + id);
  }

  /// The expected outcome on a healthy cluster.
  public Expectation expectation() {
    return new Expectation(place, service, outages(), Message.of("drill.restores." + id));
  }

  private int outages() {
    return switch (service) {
      case GOES_ON -> 0;
      case HESITATES, HELD_UP -> 1;
      case BREAKS -> this == KILL_TWICE ? 2 : 1;
      // The first outage is the write stall when the link is cut.
      case WAITS -> 2;
    };
  }

  /// Whether the drill raises the group's fail count on a node that stays up. Pacemaker 1.0 hides
  /// the failure after a successful restart but keeps the count.
  boolean isCounted() {
    return switch (this) {
      case KILL, KILL_TWICE, VIRTUAL_IP, UNMOUNT, HANG -> true;
      default -> false;
    };
  }

  Effect effect() {
    return effect;
  }

  Duration observationTime() {
    return Duration.ofSeconds(observationTime);
  }

  /// Whether the drill deliberately leaves one node with stale data, which the cluster must not
  /// serve.
  boolean makesOldData() {
    return service == Service.WAITS;
  }

  /// Whether the drill is meaningful for this configuration. With fencing, a node powers its peer
  /// off, or powers it on when it should stay off. That spoils some drills and is the point of
  /// others.
  ///
  /// @param fencing whether the nodes have fence devices
  /// @param witness whether the cluster has a witness
  boolean suits(boolean fencing, boolean witness) {
    return switch (this) {
      case CLUSTER_LINK, BOTH_OFF_OLD_ONE_FIRST, KILL_COROSYNC -> !fencing;
      case FENCE, STOP_FAILS -> fencing;
      case BOTH_LINKS -> fencing || witness;
      case WITNESS_GONE -> witness;
      default -> true;
    };
  }

  /// Whether it needs systemd, `futago-guard` or the monitor's hang detection, which neither
  /// simulated nodes nor CentOS 6 have.
  boolean needsGuard() {
    return EnumSet.range(HANG, REBOOT).contains(this);
  }

  /// The drills that `all` runs. It leaves out those that a cluster built by an older release would
  /// fail.
  public static List<Drill> suiting(ClusterSpec spec) {
    return suitingRealNodes(spec).stream().filter(drill -> !drill.needsGuard()).toList();
  }

  /// The drills that can run in this environment.
  public static List<Drill> offeredIn(DrillEnvironment environment) {
    if (environment.simulated()) {
      return suiting(environment.spec());
    }
    return Stream.concat(
            suitingRealNodes(environment.spec()).stream(),
            environment.plugs().map(_ -> PULL_THE_PLUG).stream())
        .toList();
  }

  /// All drills that suit a cluster on real nodes outside the lab.
  public static List<Drill> suitingRealNodes(ClusterSpec spec) {
    return Arrays.stream(values())
        .filter(drill -> drill != PULL_THE_PLUG)
        .filter(drill -> drill != CLIENT_PORT || spec.hasSeparateClientNetwork())
        .filter(drill -> drill.suits(spec.hasFenceDevices(), spec.witness().isPresent()))
        .toList();
  }

  /// Whether a second failure during the drill could lose data. Such a drill needs a separate,
  /// explicit confirmation.
  public boolean endangersData() {
    return endangersData;
  }

  /// Describes the risk to the data; empty if the drill has none.
  public Optional<Message> danger() {
    return endangersData ? Optional.of(Message.of("drill.danger." + id)) : Optional.empty();
  }

  /// Finds a drill by its id.
  public static Optional<Drill> named(String id) {
    return Arrays.stream(values()).filter(drill -> drill.id.equals(id)).findFirst();
  }
}
