package futago.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import futago.simulator.host.Host;
import futago.simulator.host.Hosts;
import futago.simulator.host.Release;
import futago.simulator.machine.Addresses;
import futago.simulator.machine.Faults;
import futago.simulator.machine.Launcher;
import futago.simulator.machine.Machine;
import futago.simulator.machine.ManualTimeline;
import futago.simulator.machine.Network;
import futago.simulator.machine.PacketFilter;
import futago.simulator.machine.Program;
import futago.simulator.machine.SimClock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;

/// Two simulated machines, alice and bob, and the events that a {@link WorldCase} can trigger on
/// them.
final class World implements Scene {
  static final Path FILES = Path.of("src/test/resources/simulator/world");
  private static final Instant START = Instant.parse("2026-11-23T00:00:00Z");
  private static final long SPEED = 2000;

  /// The polling interval, in simulated time.
  private static final Duration MOMENT = Duration.ofMillis(250);

  private final Network network = new Network();
  private final ManualTimeline timeline = new ManualTimeline();
  private final Map<String, Machine> machines = new TreeMap<>();
  private final AtomicInteger boots = new AtomicInteger();
  private boolean clustered;

  @Override
  public List<Machine> machines(String name) {
    return name.equals("both") ? List.copyOf(machines.values()) : List.of(machines.get(name));
  }

  private void make(String release) {
    for (String name : List.of("alice", "bob")) {
      var host = Host.of(name, "192.168.137.10" + (machines.size() + 1));
      var clock = new SimClock(START, SPEED);
      Machine machine = Hosts.make(Release.valueOf(release), host, clock, network);
      WorldPrograms.installOn(machine);
      Program init = machine.program("/sbin/init").orElseThrow();
      machine.install(
          "/sbin/init",
          call -> {
            // Skip init on cluster nodes, because each test case decides which services to start.
            int status = clustered ? 0 : init.run(call);
            boots.incrementAndGet();
            return status;
          });
      machines.put(name, machine);
    }
  }

  private void makeCluster(String release) {
    clustered = true;
    make(release);
    var stack = new ClusterStack(network, timeline);
    String prepare = read(FILES.resolve("nodes.sh")) + read(FILES.resolve(release + ".sh"));
    for (Machine machine : machines.values()) {
      WorldPrograms.installCluster(machine, stack, Release.valueOf(release));
      machine.files().install("/root/prepare", prepare);
      assertThat(run(machine, "root", "sh /root/prepare").status()).isZero();
    }
  }

  /// Triggers an event.
  ///
  /// - `hosts RELEASE`: creates freshly installed machines
  /// - `cluster RELEASE`: also installs the cluster software and runs `nodes.sh` and `RELEASE.sh`
  /// - `off NODE`, `on NODE`: powers a node off or on
  /// - `cut`, `mend`: disconnects or restores the network, or only the interface or port that
  ///   follows
  /// - `close NODE PROTOCOL/PORT`: blocks the port in the firewall
  /// - `break NODE COMMAND: REASON`: makes command lines that end with COMMAND fail, until `repair
  ///   NODE`
  /// - `hang NODE COMMAND`: makes command lines that end with COMMAND hang, until `repair NODE`
  /// - `plug NODE INTERFACE ADDRESS`: adds an address until the next boot
  /// - `install NODE PROGRAM`, `uninstall NODE PROGRAM`: adds a no-op program, or removes a program
  /// - `pass SECONDS`: advances simulated time, in a cluster only
  @Override
  public String happen(String what) throws Exception {
    String[] words = what.split(" ", 3);
    switch (words[0]) {
      case "hosts" -> make(words[1]);
      case "cluster" -> makeCluster(words[1]);
      case "off" -> machines(words[1]).forEach(each -> each.power(false));
      case "on" -> {
        for (Machine machine : machines(words[1])) {
          boot(machine);
        }
      }
      case "cut", "mend" -> cut(network, words.length > 1 ? words[1] : "", words[0].equals("cut"));
      case "close" -> machines(words[1]).forEach(each -> close(each, words[2]));
      case "break" -> machines(words[1]).forEach(each -> fail(each, words[2].split(": ", 2)));
      case "hang" ->
          machines(words[1])
              .forEach(
                  each -> each.faults().add(line -> line.endsWith(words[2]), new Faults.Hang()));
      case "plug" ->
          machines(words[1]).forEach(each -> each.part(Addresses.class).add(address(words[2])));
      case "install" -> machines(words[1]).forEach(each -> each.install(words[2], _ -> 0));
      case "uninstall" -> machines(words[1]).forEach(each -> each.uninstall(words[2]));
      case "repair" -> machines(words[1]).forEach(each -> each.faults().clear());
      case "pass" -> timeline.pass(Duration.ofSeconds(Integer.parseInt(words[1])));
      default -> throw new IllegalArgumentException(what);
    }
    return "";
  }

  private static Addresses.Address address(String words) {
    String[] parts = words.split(" ", 2);
    return new Addresses.Address(parts[0], parts[1], 24);
  }

  private static void fail(Machine machine, String[] commandAndReason) {
    String reason = commandAndReason.length > 1 ? "ocf-exit-reason:" + commandAndReason[1] : "";
    machine.faults().add(line -> line.endsWith(commandAndReason[0]), new Faults.Fail(1, reason));
  }

  private void boot(Machine machine) throws Exception {
    int before = boots.get();
    machine.power(true);
    poll(() -> boots.get() > before);
  }

  static void cut(Network network, String what, boolean cut) {
    if (what.isEmpty()) {
      network.cut(cut);
    } else if (what.matches("\\d+")) {
      network.block(Integer.parseInt(what), cut);
    } else {
      network.cut(what, cut);
    }
  }

  private static void close(Machine machine, String closed) {
    PacketFilter before = machine.part(PacketFilter.class);
    machine.give(
        PacketFilter.class,
        (protocol, port, from) ->
            !closed.equals(protocol + "/" + port) && before.lets(protocol, port, from));
  }

  /// In a cluster, simulated time advances only here and through the `pass` event.
  @Override
  public Duration until(Callable<Boolean> so) throws Exception {
    if (!clustered) {
      return poll(so);
    }
    Instant start = timeline.now();
    while (!so.call()) {
      assertThat(timeline.now()).isBefore(start.plus(Duration.ofMinutes(5)));
      timeline.pass(MOMENT);
    }
    return Duration.between(start, timeline.now());
  }

  private static Duration poll(Callable<Boolean> so) throws Exception {
    Instant start = Instant.now();
    while (!so.call()) {
      if (Instant.now().isAfter(start.plusSeconds(30))) {
        throw new AssertionError("did not come about");
      }
      Thread.onSpinWait();
    }
    return Duration.between(start, Instant.now());
  }

  static Launcher.Outcome run(Machine machine, String user, String script) {
    try {
      return machine
          .launcher()
          .run(user, "".getBytes(StandardCharsets.UTF_8), List.of("sh", "-c", script));
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public List<String> unknownCommands() {
    var unknown = new ArrayList<String>();
    machines.values().forEach(each -> unknown.addAll(each.unknownCommands()));
    return unknown;
  }

  static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
