package futago.operation;

import futago.cluster.reading.CapturedCluster;
import futago.command.Facts;
import futago.remote.CommandResult;
import futago.remote.ScriptedNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/// Scripted hosts whose services and status follow the commands that stop and start a cluster.
public final class PoweredHosts {
  private static final String PACEMAKER = "pacemaker";
  private static final List<String> SERVICES = List.of(PACEMAKER, "corosync", "futago-alert");

  private static final Facts.Answer NOT_CONNECTED =
      new Facts.Answer(
          102,
          "<pacemaker-result><status code=\"102\" message=\"Not connected\"/></pacemaker-result>");

  public final ScriptedHosts hosts;

  /// The `systemctl` commands of both nodes, in order, as `NODE VERB SERVICE...`.
  public final List<String> log = new CopyOnWriteArrayList<>();

  private final Map<String, Set<String>> active = new ConcurrentHashMap<>();

  /// Creates hosts in a captured state, with all services active.
  public PoweredHosts(String state) {
    hosts = ScriptedHosts.in(state);
    hosts.both(node -> {
      active.put(node.name(), new ConcurrentSkipListSet<>(SERVICES));
      node.answers("cluster-built", 0, "")
          .on("systemctl st", (run, _) -> systemctl(node, run.argv()));
      publish(node);
    });
  }

  /// Returns hosts on which nothing runs.
  public static PoweredHosts stopped() {
    var all = new PoweredHosts("healthy");
    all.hosts.both(node -> all.stop(node, SERVICES));
    return all;
  }

  /// Stops services on a node.
  public synchronized void stop(ScriptedNode node, List<String> services) {
    services.forEach(active.get(node.name())::remove);
    if (services.contains(PACEMAKER)) {
      node.answersOthers(
              probe -> probe.equals("crm_mon.xml") ? NOT_CONNECTED : new Facts.Answer(1, ""))
          .answers("drbd.generations", 0, "")
          .answers("health-unit", 0, "active");
    }
    publish(node);
  }

  private synchronized CommandResult systemctl(ScriptedNode node, List<String> argv) {
    log.add(node.name() + " " + String.join(" ", argv.subList(1, argv.size())));
    List<String> services = argv.subList(2, argv.size());
    if (argv.get(1).equals("stop")) {
      stop(node, services);
    } else {
      active.get(node.name()).addAll(services);
      publish(node);
      if (active.values().stream().allMatch(each -> each.contains(PACEMAKER))) {
        hosts.both(each -> CapturedCluster.replay("healthy", each.answers("health-unit", 1, "")));
      }
    }
    return new CommandResult(0, "", "");
  }

  private void publish(ScriptedNode node) {
    node.answers(
        "services",
        0,
        SERVICES.stream()
            .map(name ->
                name
                    + (active.get(node.name()).contains(name) ? " active" : " inactive")
                    + " enabled\n")
            .collect(Collectors.joining("", "", "corosync-qdevice inactive not-found")));
  }
}
