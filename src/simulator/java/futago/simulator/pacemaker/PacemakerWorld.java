package futago.simulator.pacemaker;

import futago.simulator.machine.Timeline;
import futago.simulator.pacemaker.cib.Cib;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The Pacemaker instances of all machines, and the partitions that they currently form. Guarded by
/// the timeline's monitor.
public final class PacemakerWorld {
  private static final Duration JOINING = Duration.ofSeconds(1);

  private final Timeline timeline;
  private final List<Pacemaker> nodes = new ArrayList<>();

  public PacemakerWorld(Timeline timeline) {
    this.timeline = timeline;
  }

  Timeline timeline() {
    return timeline;
  }

  void join(Pacemaker node) {
    synchronized (timeline) {
      nodes.add(node);
    }
  }

  /// The partition of a node: all participating nodes that it sees and that see it, including
  /// itself.
  List<Pacemaker> partition(Pacemaker node) {
    return nodes.stream()
        .filter(each -> each.takesPart() && node.takesPart())
        .filter(each -> each.sees(node) && node.sees(each))
        .toList();
  }

  Optional<Pacemaker> find(String name) {
    return nodes.stream().filter(each -> each.name().equals(name)).findFirst();
  }

  /// The nodes that shut down cleanly.
  Set<String> leftInGoodOrder() {
    return nodes.stream()
        .filter(Pacemaker::isLeaving)
        .map(Pacemaker::name)
        .collect(Collectors.toSet());
  }

  /// Finds or elects the DC of a node's partition, and synchronizes the members.
  void settle(Pacemaker node) {
    List<Pacemaker> partition = partition(node);
    if (partition.isEmpty()) {
      return;
    }
    Set<String> names = partition.stream().map(Pacemaker::name).collect(Collectors.toSet());
    Set<String> controllers =
        partition.stream()
            .map(Pacemaker::controllerName)
            .filter(names::contains)
            .collect(Collectors.toCollection(TreeSet::new));
    boolean lost =
        controllers.isEmpty()
            && partition.stream().anyMatch(each -> !each.controllerName().isEmpty());
    if (lost) {
      partition.forEach(Pacemaker::controllerLost);
      timeline.after(node.version.election(), () -> settle(node));
      return;
    }
    if (controllers.isEmpty() && partition.stream().noneMatch(Pacemaker::callsForElection)) {
      return;
    }
    String chosen =
        controllers.isEmpty()
            ? names.stream().max(Comparator.naturalOrder()).orElseThrow()
            : ((TreeSet<String>) controllers).last();
    boolean unchanged =
        partition.stream()
            .allMatch(each -> each.controllerName().equals(chosen) && each.online().equals(names));
    if (!unchanged) {
      timeline.after(JOINING, () -> agree(node, chosen, names));
    }
  }

  private void agree(Pacemaker node, String chosen, Set<String> names) {
    List<Pacemaker> partition = partition(node);
    if (!partition.stream().map(Pacemaker::name).collect(Collectors.toSet()).equals(names)) {
      settle(node);
      return;
    }
    Cib cib =
        partition.stream()
            .map(Pacemaker::cib)
            .max(Comparator.comparingInt(Cib::adminEpoch).thenComparingInt(Cib::epoch))
            .orElseThrow();
    for (Pacemaker each : partition) {
      cib =
          cib.withNode(
              each.id(),
              each.name(),
              node.version.old() ? Optional.of("normal") : Optional.empty());
    }
    for (Pacemaker each : partition) {
      each.adopt(chosen, cib, names);
    }
    find(chosen).ifPresent(each -> each.controller.poke());
  }
}
