package futago.simulator.pacemaker;

import futago.simulator.machine.Timeline;
import futago.simulator.pacemaker.cib.Model;
import futago.simulator.pacemaker.policy.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/// Tracks the peers that a node has lost, and fences them (STONITH). Fencing the active node is
/// delayed, so that it wins the fence race after a network partition.
///
/// Unlike in a real cluster (`startup-fencing`), a node that was never seen is not fenced. Guarded
/// by the timeline's monitor.
public final class Fencing {
  private static final Duration AGAIN = Duration.ofSeconds(10);

  /// A completed fencing attempt.
  public record Event(String target, boolean successful, Instant at, String reason) {}

  private final Pacemaker node;
  private final Timeline timeline;
  private final FenceDevices devices;
  private final Set<String> lost = new TreeSet<>();

  /// Nodes that were fenced and have not rejoined.
  private final Set<String> down = new TreeSet<>();

  /// The members of a cluster share their history.
  private final SortedSet<Event> events =
      new TreeSet<>(Comparator.comparing(Event::at).thenComparing(Event::target));

  private Optional<Timeline.Pending> next = Optional.empty();
  private boolean busy;

  Fencing(Pacemaker node, Timeline timeline) {
    this.node = node;
    this.timeline = timeline;
    this.devices = new FenceDevices(node.machine);
  }

  /// The unclean nodes, which left without a shutdown and might still run resources.
  public Set<String> lost() {
    return isOn() ? Set.copyOf(lost) : Set.of();
  }

  /// The fencing history, newest first.
  public List<Event> events() {
    return List.copyOf(events.reversed());
  }

  private boolean isOn() {
    return node.model().property("stonith-enabled", "true").equals("true");
  }

  void sees(Set<String> before, Set<String> now, Set<String> leftInGoodOrder) {
    before.stream()
        .filter(name -> !now.contains(name) && !leftInGoodOrder.contains(name))
        .filter(name -> !down.contains(name))
        .forEach(lost::add);
    down.removeAll(now);
    lost.removeAll(now);
    now.stream()
        .flatMap(name -> node.world.find(name).stream())
        .forEach(member -> events.addAll(member.fencing.events));
  }

  void end() {
    next.ifPresent(Timeline.Pending::cancel);
    next = Optional.empty();
    busy = false;
    lost.clear();
  }

  /// Records a manual confirmation that a node is powered off.
  public void confirm(String name) {
    if (lost.remove(name)) {
      next.ifPresent(Timeline.Pending::cancel);
      next = Optional.empty();
      node.pokeController();
    }
  }

  /// Reboots a node on an administrator's request.
  public void demand(String name) {
    lost.add(name);
    take(name);
  }

  /// Whether fencing is scheduled or running.
  boolean isAtWork() {
    return busy || next.isPresent();
  }

  /// Schedules fencing of the lost nodes, and returns whether resource actions must wait for it.
  boolean comesFirst() {
    if (lost().isEmpty() || !node.quorate() || node.model().maintenance()) {
      return false;
    }
    if (!busy && next.isEmpty()) {
      String target = lost.iterator().next();
      Duration delay =
          priority(target) > priority(node.name())
              ? Model.duration(node.model().property("priority-fencing-delay", "0"), Duration.ZERO)
              : Duration.ZERO;
      next = Optional.of(timeline.after(delay, () -> take(target)));
    }
    return true;
  }

  /// The summed priority of the resources that were last known to run on a node.
  private int priority(String name) {
    return node.situation(false).model().primitives().stream()
        .filter(each ->
            Optional.ofNullable(node.lastKnown(name).get(each.id()))
                .map(history -> history.state(each).active())
                .orElse(false))
        .mapToInt(each -> Integer.parseInt(each.meta().getOrDefault("priority", "0")))
        .sum();
  }

  private void take(String target) {
    next = Optional.empty();
    Optional<Model.Primitive> device =
        node.model().primitives().stream()
            .filter(Model.Primitive::isFenceDevice)
            .filter(each -> target.equals(each.params().get("pcmk_host_list")))
            .findFirst();
    if (!lost.contains(target) || device.isEmpty()) {
      return;
    }
    busy = true;
    timeline.work(
        Duration.ofSeconds(2),
        () -> devices.ask(device.get(), "reboot", _ -> {}),
        answer -> over(target, answer));
  }

  private void over(String target, AgentCalls.Answer answer) {
    busy = false;
    boolean successful = answer.status() == Outcome.OK;
    node.log.fenced(target, successful);
    events.add(new Event(target, successful, timeline.now(), answer.reason()));
    if (successful) {
      down.add(target);
      lost.remove(target);
      node.pokeController();
    } else {
      next = Optional.of(timeline.after(AGAIN, () -> take(target)));
    }
  }
}
