package futago.simulator;

import futago.cluster.model.ClusterStatus;
import futago.command.Secret;
import futago.simulator.drbd.DrbdPrograms;
import futago.simulator.host.network.NetworkPrograms;
import futago.simulator.machine.Addresses;
import futago.simulator.machine.Machine;
import futago.spec.ClusterSpec;
import futago.spec.ExampleSpec;
import futago.spec.NodeSpec;
import futago.spec.PlatformName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/// A simulated cluster and the events that the tables of {@link ClusterLivesTest} can trigger. On
/// its nodes, `sql STATEMENT` queries the database as postgres.
final class ClusterLife implements Scene, AutoCloseable {
  private final BuiltClusters built;
  private SimulatedCluster cluster;
  private boolean shared;
  private ClusterWork work;

  /// The active node and its peer, as of the last `whole` or `one left` event.
  private String active = "";

  private String peer = "";

  ClusterLife(BuiltClusters built) {
    this.built = built;
  }

  @Override
  public List<Machine> machines(String name) {
    Stream<String> names =
        name.equals("both")
            ? cluster.simulation.spec().nodes().stream().map(NodeSpec::name)
            : Stream.of(named(name));
    return names.map(cluster.simulation::machine).toList();
  }

  private String named(String text) {
    return text.replaceAll("\\bactive\\b", active).replaceAll("\\bpeer\\b", peer);
  }

  /// Triggers an event.
  ///
  /// - `cluster PLATFORM`: uses a shared cluster with the database on alice; the case must leave it
  ///   healthy
  /// - `hosts PLATFORM`: creates hosts without a cluster; continuation lines are {@linkplain
  ///   SpecChange changes} to the example spec
  /// - `drbd 9`: gives both hosts DRBD 9
  /// - `apply`: runs all seven stages; accepts `until STAGE` and `erasing WORD`, and spec changes
  ///   on continuation lines
  /// - `remove`, `remove data`: uninstalls the cluster
  /// - `do ACTION`: runs an action as the CLI names it, such as `switchover bob` or `maintenance
  ///   on`
  /// - `drill NAME`, `drill NAME staying`: runs a drill and prints its unmet expectations; `drills`
  ///   runs all applicable drills
  /// - `off NODE`, `on NODE`: powers a node off or on
  /// - `pass SECONDS`: waits in simulated time
  /// - `cut`, `mend`: disconnects or restores the network, or only the interface or port that
  ///   follows
  /// - `plug NODE INTERFACE ADDRESS`: adds an interface with an address
  /// - `silence SWITCH`: makes the fence device at that address stop responding
  /// - `password TEXT`: sets the password that Futago uses for all fence devices
  /// - `status`: prints the output of `futago status`
  /// - `whole NODE`: waits until the cluster is healthy with the database on that node
  /// - `apart`: waits until DRBD is disconnected
  /// - `alone`: waits until the cluster is partitioned and both nodes run a database
  /// - `whole`, `one left`: waits until the cluster is healthy, or until only one node is active
  ///   after a split brain; from then on, `active` and `peer` stand for that active node and its
  ///   peer
  @Override
  public String happen(String what) throws Exception {
    String[] lines = named(what).split("\n", 2);
    String changes = lines.length > 1 ? lines[1] : "";
    String[] words = lines[0].split(" ", 2);
    String rest = words.length > 1 ? words[1] : "";
    Simulation hosts = cluster == null ? null : cluster.simulation;
    switch (words[0]) {
      case "cluster" -> begin(built.whole(PlatformName.valueOf(rest)), true);
      case "hosts" -> {
        PlatformName platform = PlatformName.valueOf(rest);
        ClusterSpec spec = SpecChange.of(ExampleSpec.of(Optional.of(platform)), changes);
        begin(new SimulatedCluster(spec, platform), false);
      }
      case "drbd" -> machines("both").forEach(DrbdPrograms::provideNine);
      case "apply" -> {
        return work.apply(SpecChange.of(hosts.spec(), changes), rest);
      }
      case "remove" -> cluster.remove(rest.equals("data"));
      case "do" -> {
        return work.act(rest.split(" ", 2));
      }
      case "drill" -> {
        return work.drill(rest.split(" ", 2));
      }
      case "drills" -> {
        return work.drills();
      }
      case "off" -> hosts.powerOff(rest);
      case "on" -> hosts.powerOn(rest);
      case "pass" -> hosts.sleep(Duration.ofSeconds(Integer.parseInt(rest)));
      case "cut", "mend" -> World.cut(hosts.network(), rest, words[0].equals("cut"));
      case "plug" -> {
        String[] plugged = rest.split(" ", 3);
        var address = new Addresses.Address(plugged[1], plugged[2], 24);
        NetworkPrograms.plugIn(hosts.machine(plugged[0]), address);
      }
      case "silence" -> hosts.switches().answers(rest, false);
      case "password" ->
          work = new ClusterWork(cluster, rest.isEmpty() ? hosts.password() : Secret.of(rest));
      case "status" -> {
        return work.status();
      }
      case "whole" -> {
        if (rest.isEmpty()) {
          name(cluster.until("all is well", ClusterStatus::hasFullRedundancy));
        } else {
          cluster.awaitHealthyOn(rest);
        }
      }
      case "apart" -> cluster.untilTheDisksAreApart();
      case "alone" -> cluster.untilEachIsAlone();
      case "one" -> name(cluster.untilOneSideIsLeft());
      default -> throw new IllegalArgumentException(what);
    }
    return "";
  }

  private void name(ClusterStatus status) {
    active = status.groupOn().orElseThrow();
    peer = active.equals("alice") ? "bob" : "alice";
  }

  private void begin(SimulatedCluster begun, boolean ofAll) {
    cluster = begun;
    shared = ofAll;
    work = new ClusterWork(begun, begun.simulation.password());
    for (Machine machine : machines("both")) {
      machine.install(
          "sql", call -> call.exec("postgres", cluster.psql(call.arguments().getFirst())));
    }
  }

  @Override
  public Duration until(Callable<Boolean> so) throws Exception {
    Instant start = cluster.simulation.clock().instant();
    var poller = new Poller();
    while (!so.call()) {
      poller.pause("did not come about");
    }
    return Duration.between(start, cluster.simulation.clock().instant());
  }

  @Override
  public List<String> unknownCommands() {
    return cluster.simulation.unknownCommands();
  }

  @Override
  public void close() {
    if (cluster != null && !shared) {
      cluster.close();
    }
  }
}
