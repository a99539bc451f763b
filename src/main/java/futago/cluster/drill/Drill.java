package futago.cluster.drill;

import futago.cluster.drill.Expectation.Place;
import futago.cluster.drill.Expectation.Service;
import futago.spec.ClusterSpec;
import futago.text.Message;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;

/// A failure that can be made on purpose. The order is that of a list for people: from the harmless
/// to the rough.
public enum Drill {
  /// The database is moved, planned.
  SWITCHOVER("switchover", Place.MOVES, Service.BREAKS, Effect.SERVED, 5, false),
  /// PostgreSQL is killed once.
  KILL("kill", Place.STAYS, Service.BREAKS, Effect.SERVED_AGAIN, 5, false),
  /// PostgreSQL is killed as often as Pacemaker puts up with.
  KILL_TWICE("kill-twice", Place.MOVES, Service.BREAKS, Effect.SERVED_AGAIN, 5, false),
  /// The virtual IP is taken away from its node.
  VIRTUAL_IP("virtual-ip", Place.STAYS, Service.BREAKS, Effect.SERVED_AGAIN, 5, false),
  /// The file system is unmounted under the database.
  UNMOUNT("unmount", Place.EITHER, Service.BREAKS, Effect.SERVED_AGAIN, 5, false),
  /// The node without the database loses its power.
  STANDBY_POWER_OFF(
      "standby-power-off", Place.STAYS, Service.HESITATES, Effect.STANDBY_GONE, 20, false),
  /// The node with the database loses its power.
  POWER_OFF("power-off", Place.MOVES, Service.BREAKS, Effect.SERVED_AGAIN, 5, false),
  /// Both nodes lose their power and get it back.
  REBOOT_BOTH("reboot-both", Place.EITHER, Service.BREAKS, Effect.SERVED_AGAIN, 5, false),
  /// DRBD's connection is cut.
  REPLICATION_LINK(
      "replication-link", Place.STAYS, Service.HESITATES, Effect.REPLICATION_CUT, 20, true),
  /// The cluster's own connection is cut: each node takes the other one for dead.
  CLUSTER_LINK("cluster-link", Place.STAYS, Service.GOES_ON, Effect.PARTITIONED, 60, true),
  /// DRBD's connection is cut, and then the node that wrote on alone loses its power. Once it is
  /// back and the other one has caught up, Pacemaker takes either.
  REPLICATION_LINK_THEN_POWER_OFF(
      "replication-link-then-power-off", Place.EITHER, Service.WAITS, Effect.ACTIVE_GONE, 60, true),
  /// The same cut, then both lose their power, and the node with the old data gets it back first.
  BOTH_OFF_OLD_ONE_FIRST(
      "both-off-old-one-first", Place.EITHER, Service.WAITS, Effect.ACTIVE_GONE, 60, true),
  /// The node with the database is switched off and on by its power switch.
  FENCE("fence", Place.MOVES, Service.BREAKS, Effect.SERVED_AGAIN, 5, false),
  /// All that the nodes hear of each other is cut: one of them is switched off.
  BOTH_LINKS("both-links", Place.EITHER, Service.HELD_UP, Effect.STANDBY_GONE, 60, false),
  /// The file system cannot be unmounted, so its node is switched off.
  STOP_FAILS("stop-fails", Place.MOVES, Service.BREAKS, Effect.SERVED_AGAIN, 5, false),
  /// The witness cannot be reached.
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
  REBOOT("reboot", Place.MOVES, Service.BREAKS, Effect.MOVED, 5, false);

  private final String id;
  private final Place place;
  private final Service service;
  private final Effect effect;
  private final int looksOn;
  private final boolean endangersData;

  /// @param looksOn for how many seconds it is looked on once its effect is there: until nothing
  ///   more is to be expected, such as that the other node tries to take over
  Drill(
      String id, Place place, Service service, Effect effect, int looksOn, boolean endangersData) {
    this.id = id;
    this.place = place;
    this.service = service;
    this.effect = effect;
    this.looksOn = looksOn;
    this.endangersData = endangersData;
  }

  /// What it is called on a command line.
  public String id() {
    return id;
  }

  /// What it is called in a list, in a few words.
  public Message title() {
    return Message.of("drill.title." + id);
  }

  /// What happens and why, in a sentence or two.
  public Message story() {
    return Message.of("drill.story." + id);
  }

  /// What should come of it in a cluster that is whole.
  public Expectation expectation() {
    return new Expectation(place, service, outages(), Message.of("drill.restores." + id));
  }

  private int outages() {
    return switch (service) {
      case GOES_ON -> 0;
      case HESITATES, HELD_UP -> 1;
      case BREAKS -> this == KILL_TWICE ? 2 : 1;
      // The first is the hesitation when the link is cut.
      case WAITS -> 2;
    };
  }

  /// Whether Pacemaker counts a failure of the group's on a node that stays. Pacemaker 1.0 does not
  /// show it once the restart has worked, and remembers it all the same.
  boolean isCounted() {
    return switch (this) {
      case KILL, KILL_TWICE, VIRTUAL_IP, UNMOUNT, HANG -> true;
      default -> false;
    };
  }

  Effect effect() {
    return effect;
  }

  Duration looksOn() {
    return Duration.ofSeconds(looksOn);
  }

  /// Whether it gives one node old data on purpose, which the cluster has to keep from serving.
  boolean makesOldData() {
    return service == Service.WAITS;
  }

  /// Whether there is something to be seen of it. Where the nodes have power switches, one takes
  /// the other's power, or gives it back when it should stay off; some drills show just that.
  ///
  /// @param powerSwitches whether the nodes have them
  /// @param witness whether a witness has a vote
  boolean suits(boolean powerSwitches, boolean witness) {
    return switch (this) {
      case CLUSTER_LINK, BOTH_OFF_OLD_ONE_FIRST, KILL_COROSYNC -> !powerSwitches;
      case FENCE, STOP_FAILS -> powerSwitches;
      case BOTH_LINKS -> powerSwitches || witness;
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

  /// All drills that suit a cluster on real nodes.
  public static List<Drill> suitingRealNodes(ClusterSpec spec) {
    return Arrays.stream(values())
        .filter(drill -> drill != CLIENT_PORT || spec.hasSeparateClientNetwork())
        .filter(drill -> drill.suits(spec.hasPowerSwitches(), spec.witness().isPresent()))
        .toList();
  }

  /// Whether data could be lost if something else failed while it goes on. Who wants such a drill
  /// says so in a word of its own.
  public boolean endangersData() {
    return endangersData;
  }

  /// What endangers the data meanwhile; nothing for a drill that endangers none.
  public Optional<Message> danger() {
    return endangersData ? Optional.of(Message.of("drill.danger." + id)) : Optional.empty();
  }

  /// The drill of that id.
  public static Optional<Drill> named(String id) {
    return Arrays.stream(values()).filter(drill -> drill.id.equals(id)).findFirst();
  }
}
