package futago.simulator.pacemaker;

import futago.simulator.machine.Machine;
import futago.simulator.machine.Timeline;
import futago.simulator.membership.Membership;
import futago.simulator.pacemaker.cib.Cib;
import futago.simulator.pacemaker.cib.Model;
import futago.simulator.pacemaker.policy.History;
import futago.simulator.pacemaker.policy.NodeView;
import futago.simulator.pacemaker.policy.Situation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Pacemaker on one machine: its cluster membership and its view of the cluster. Guarded by the
/// timeline's monitor.
public final class Pacemaker implements Membership.Follower {
  private static final Duration DAEMONS_START = Duration.ofMillis(500);

  /// The startup phases.
  enum Phase {
    OFF,
    /// The daemons are starting; clients cannot connect.
    STARTING,
    /// Clients can connect, but the node has not joined the cluster.
    WAITING,
    MEMBER
  }

  /// The timeline, whose monitor must be held to access this object.
  public final Timeline timeline;

  public final Machine machine;
  final ClusterLog log;
  public final PacemakerVersion version;

  /// This node's copy of the CIB.
  public final KeptCib keptCib;

  /// The fail counts of this node.
  public final FailureCounts failures;

  /// Fences the peers that this node has lost.
  public final Fencing fencing;

  final LocalManager local;
  final Controller controller;
  final PacemakerWorld world;
  private final Membership membership;
  private final PromotionScores scores = new PromotionScores();
  private Phase phase = Phase.OFF;
  private String controllerName = "";
  private Set<String> online = Set.of();
  private Instant waitingSince = Instant.EPOCH;
  private boolean leaving;

  Pacemaker(
      Machine machine, PacemakerWorld world, Membership membership, PacemakerVersion version) {
    this.machine = machine;
    this.log = new ClusterLog(machine, version);
    this.world = world;
    this.timeline = world.timeline();
    this.membership = membership;
    this.version = version;
    this.keptCib = new KeptCib(this, world);
    this.local = new LocalManager(this, machine, timeline);
    this.failures = new FailureCounts(this, local);
    this.controller = new Controller(this, timeline);
    this.fencing = new Fencing(this, timeline);
    world.join(this);
  }

  // ---- lifecycle

  /// Starts with Heartbeat. On Corosync, Pacemaker has its own service instead.
  @Override
  public void started() {
    log.open();
    if (version.old()) {
      begin();
    }
  }

  /// Starts Pacemaker, unless it is running.
  void begin() {
    if (phase != Phase.OFF) {
      return;
    }
    local.forget();
    scores.forget();
    failures.forget();
    leaving = false;
    phase = Phase.STARTING;
    timeline.after(DAEMONS_START, () -> wait(Duration.ZERO));
  }

  /// Starts accepting clients, and waits at least the given time before joining the cluster.
  private void wait(Duration atLeast) {
    if (phase != Phase.STARTING) {
      return;
    }
    keptCib.readAgain();
    phase = Phase.WAITING;
    waitingSince = timeline.now().plus(atLeast);
    timeline.after(atLeast, this::enter);
    timeline.after(atLeast.plus(version.deadline()), () -> world.settle(this));
  }

  private void enter() {
    if (phase != Phase.WAITING || timeline.now().isBefore(waitingSince)) {
      return;
    }
    if (membership.members().contains(name())) {
      phase = Phase.MEMBER;
      if (version.old()) {
        // In 1.0, nodes appear online before a DC is elected.
        online = new TreeSet<>(world.partition(this).stream().map(Pacemaker::name).toList());
        world.partition(this).stream()
            .filter(each -> each.controllerName.isEmpty())
            .forEach(each -> each.online = online);
      }
      world.settle(this);
      timeline.after(version.deadline(), () -> world.settle(this));
    }
  }

  @Override
  public void changed() {
    if (phase == Phase.WAITING) {
      enter();
    }
    if (phase == Phase.MEMBER) {
      world.settle(this);
      controller.poke();
    }
  }

  /// With Heartbeat, the daemons restart when a network partition heals. Resources keep running.
  @Override
  public void rejoined() {
    if (phase == Phase.OFF) {
      return;
    }
    controller.end();
    controllerName = "";
    online = Set.of();
    phase = Phase.STARTING;
    timeline.after(DAEMONS_START, () -> wait(version.rejoin()));
  }

  /// Shuts down after the cluster has stopped this node's resources, or after a timeout. Called
  /// without the timeline's monitor.
  @Override
  public void stopping() throws InterruptedException {
    synchronized (timeline) {
      if (phase == Phase.OFF) {
        return;
      }
      leaving = true;
      pokeController();
    }
    Instant end = timeline.now().plus(Duration.ofMinutes(20));
    while (hasSomethingToStop() && timeline.now().isBefore(end)) {
      timeline.sleep(Duration.ofMillis(500));
    }
    synchronized (timeline) {
      List<Pacemaker> others = partition().stream().filter(each -> each != this).toList();
      gone();
      others.stream().findFirst().ifPresent(world::settle);
    }
  }

  /// Whether resources are still active here. Without a DC they keep running until one is elected.
  private boolean hasSomethingToStop() {
    synchronized (timeline) {
      return phase == Phase.MEMBER
          && (local.isBusy()
              || model().primitives().stream().anyMatch(each -> local.state(each).active()));
    }
  }

  /// Marks Pacemaker as stopped, after either a shutdown or a crash.
  @Override
  public void gone() {
    phase = Phase.OFF;
    controllerName = "";
    online = Set.of();
    controller.end();
    fencing.end();
    local.end();
  }

  // ---- membership

  boolean takesPart() {
    return phase == Phase.MEMBER
        || (phase == Phase.WAITING && !version.old() && membership.members().contains(name()));
  }

  boolean sees(Pacemaker other) {
    return membership.members().contains(other.name());
  }

  /// Whether this node has waited long enough for a DC to start an election.
  boolean callsForElection() {
    return !timeline.now().isBefore(waitingSince.plus(version.deadline()));
  }

  /// Handles the loss of the DC. The displayed status stays the same until a new DC is elected.
  void controllerLost() {
    controllerName = "";
    controller.end();
  }

  /// Adopts the DC, the CIB and the member list that the partition has agreed on.
  void adopt(String chosen, Cib common, Set<String> names) {
    phase = Phase.MEMBER;
    if (isController() && !chosen.equals(name())) {
      controller.end();
    }
    controllerName = chosen;
    log.members(online, names);
    fencing.sees(online, names, world.leftInGoodOrder());
    online = new TreeSet<>(names);
    keptCib.adopt(common, chosen);
    if (isController()) {
      timeline.after(DAEMONS_START, keptCib::introduceStack);
    }
  }

  List<Pacemaker> partition() {
    return world.partition(this);
  }

  // ---- cluster state

  Model model() {
    return Model.of(cib());
  }

  /// The cluster state, which is the input to scheduling and to status output.
  ///
  /// @param forDecision whether a node that is shutting down counts as being in standby mode
  public Situation situation(boolean forDecision) {
    List<NodeView> nodes =
        cib().nodes().stream()
            .map(name ->
                world
                    .find(name)
                    .map(each -> each.viewedBy(this, forDecision))
                    .orElseGet(() -> NodeView.away(name)))
            .toList();
    return new Situation(model(), nodes, membership.quorate(), timeline.now());
  }

  /// This node as another node sees it.
  NodeView viewedBy(Pacemaker other, boolean forDecision) {
    return new NodeView(
        name(),
        other.online.contains(name()),
        other.cib().isStandby(name()) || (forDecision && leaving),
        local.histories(),
        failures.counts(),
        failures.last(),
        scores.told());
  }

  /// The last known operation history of a node.
  Map<String, History> lastKnown(String node) {
    return world.find(node).map(each -> each.local.histories()).orElse(Map.of());
  }

  /// Whether this node is shutting down, or has shut down, cleanly.
  boolean isLeaving() {
    return leaving;
  }

  /// Notifies the DC of a state change.
  void pokeController() {
    world.find(controllerName).ifPresent(each -> each.controller.poke());
  }

  /// Sets this node's promotion score for a resource.
  ///
  /// @param score the score, or 0 to remove it
  public void masterScore(String resource, int score) {
    scores.say(timeline, version.dampening(), resource, score, this::pokeController);
  }

  // ---- queries

  /// The node name, or the machine name if the node has never run.
  public String name() {
    return membership.localName().isEmpty() ? machine.name() : membership.localName();
  }

  /// The node ID in the cluster.
  public String id() {
    return membership.idOf(name());
  }

  public Cib cib() {
    return keptCib.now();
  }

  public Set<String> online() {
    return online;
  }

  /// The name of the DC, or an empty string if there is none.
  public String controllerName() {
    return controllerName;
  }

  /// Whether clients can connect.
  public boolean answers() {
    return membership.answers() && (phase == Phase.WAITING || phase == Phase.MEMBER);
  }

  /// Whether Pacemaker is running, in any phase.
  public boolean isRunning() {
    return phase != Phase.OFF;
  }

  public boolean quorate() {
    return membership.quorate();
  }

  /// The node with the given name, if it is in this partition.
  public Optional<Pacemaker> other(String name) {
    return partition().stream().filter(each -> each.name().equals(name)).findFirst();
  }

  /// Whether the node with the given name is reachable right now.
  public boolean reaches(String name) {
    return membership.hears(name) && other(name).isPresent();
  }

  /// The controller state, as `crmadmin -S` prints it.
  public String state() {
    if (phase != Phase.MEMBER) {
      return phase == Phase.WAITING ? "S_PENDING" : "S_STARTING";
    }
    if (controllerName.isEmpty()) {
      return "S_ELECTION";
    }
    return isController() ? controller.state() : "S_NOT_DC";
  }

  /// Whether the cluster has nothing to do.
  public boolean isIdle() {
    return world.find(controllerName).map(each -> each.controller.isIdle()).orElse(false);
  }

  boolean isController() {
    return phase == Phase.MEMBER && controllerName.equals(name());
  }
}
