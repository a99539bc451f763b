package futago.simulator;

import futago.command.Secret;
import futago.practice.simulation.RefusedException;
import futago.practice.simulation.SimulatedClient;
import futago.practice.simulation.SimulatedHosts;
import futago.simulator.host.Host;
import futago.simulator.host.Hosts;
import futago.simulator.host.Release;
import futago.simulator.host.network.NetworkPrograms;
import futago.simulator.host.postgresql.LanClient;
import futago.simulator.host.postgresql.PostgresException;
import futago.simulator.machine.Addresses;
import futago.simulator.machine.Faults;
import futago.simulator.machine.Machine;
import futago.simulator.machine.Network;
import futago.simulator.machine.Passwords;
import futago.simulator.machine.PowerSwitches;
import futago.simulator.machine.SimClock;
import futago.simulator.machine.WorldTimeline;
import futago.simulator.ssh.SimulatedSshServer;
import futago.simulator.tool.StandardTools;
import futago.spec.ClusterSpec;
import futago.spec.ExampleSpec;
import futago.spec.NodeSpec;
import futago.spec.PlatformName;
import futago.spec.SshSpec;
import futago.spec.WitnessSpec;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Two freshly installed simulated nodes on one network, plus a witness if the spec configures its
/// host. Each has an SSH server on loopback, so a cluster can be built, broken and repaired without
/// real machines.
public final class Simulation implements SimulatedHosts {
  private static final String LOOPBACK = "127.0.0.1";
  private static final String USER = "root";

  /// Prefix length of the replication network, which the spec does not give.
  private static final int SECOND_PREFIX = 24;

  private final SimClock clock;
  private final WorldTimeline timeline;
  private final Network network = new Network();
  private final Secret password;
  private final PowerSwitches switches;
  private final Map<String, Machine> machines = new LinkedHashMap<>();
  private final Map<String, SimulatedSshServer> servers = new LinkedHashMap<>();
  private final ClusterSpec spec;

  private Simulation(ClusterSpec wanted, PlatformName platform, double speed) {
    this.clock = new SimClock(Instant.now(), speed);
    this.timeline = new WorldTimeline(clock);
    this.password = Secret.password();
    this.switches = new PowerSwitches(new String(password.reveal(), StandardCharsets.US_ASCII));
    var stack = new ClusterStack(network, timeline);
    for (NodeSpec node : wanted.hosts()) {
      Machine machine =
          wanted.nodes().contains(node)
              ? machine(wanted, node, platform, stack)
              : witness(wanted, node, platform);
      machines.put(node.name(), machine);
      servers.put(
          node.name(), SimulatedSshServer.start(machine, SimulatedSshServer.newHostKey(), 0));
    }
    this.spec = reachable(wanted, platform);
  }

  /// Starts the two example nodes of the 2014 talk.
  ///
  /// @param platform the platform that the nodes run
  /// @param speed simulated seconds per real second; 1 for real time
  public static Simulation start(PlatformName platform, double speed) {
    return start(ExampleSpec.of(Optional.of(platform)), platform, speed);
  }

  /// Starts the two nodes of a spec in their freshly installed state.
  ///
  /// @param spec supplies the names, addresses and disks; its SSH settings are ignored
  /// @param platform the platform that the nodes run
  /// @param speed simulated seconds per real second; 1 for real time
  public static Simulation start(ClusterSpec spec, PlatformName platform, double speed) {
    return new Simulation(spec, platform, speed);
  }

  private Machine machine(
      ClusterSpec wanted, NodeSpec node, PlatformName platform, ClusterStack stack) {
    Host host =
        new Host(
            node.name(),
            node.address(),
            wanted.virtualIp().prefix(),
            Host.of(node.name(), node.address()).dataDisk());
    Release release =
        switch (platform) {
          case EL6_HEARTBEAT -> Release.CENTOS_6;
          case DEBIAN_COROSYNC -> Release.DEBIAN_12;
          case UBUNTU_COROSYNC -> Release.UBUNTU_24;
          case EL_COROSYNC -> Release.ROCKY_9;
        };
    Machine machine = Hosts.make(release, host, clock.own(), network);
    node.replication()
        .ifPresent(link ->
            NetworkPrograms.plugIn(
                machine,
                new Addresses.Address(link.interfaceName(), link.address(), SECOND_PREFIX)));
    StandardTools.installOn(machine);
    switch (platform) {
      case EL6_HEARTBEAT -> stack.offerOnCentos(machine);
      case DEBIAN_COROSYNC -> stack.offerOnDebian(machine);
      case UBUNTU_COROSYNC -> stack.offerOnUbuntu(machine);
      case EL_COROSYNC -> stack.offerOnRocky(machine);
    }
    machine.give(PowerSwitches.class, switches);
    node.fencing().ifPresent(each -> switches.put(each.options().get("ip"), machine));
    return withPassword(machine);
  }

  private Machine witness(ClusterSpec wanted, NodeSpec node, PlatformName platform) {
    Host host = new Host(node.name(), node.address(), wanted.virtualIp().prefix(), 0);
    Release release = platform == PlatformName.EL_COROSYNC ? Release.ROCKY_9 : Release.DEBIAN_12;
    Machine machine = Hosts.make(release, host, clock.own(), network);
    StandardTools.installOn(machine);
    ClusterStack.offerOnWitness(machine);
    network.putAside(machine);
    return withPassword(machine);
  }

  private Machine withPassword(Machine machine) {
    var passwords = new Passwords();
    passwords.set(USER, new String(password.reveal(), StandardCharsets.US_ASCII));
    machine.give(Passwords.class, passwords);
    return machine;
  }

  private SshSpec loginTo(String host) {
    return new SshSpec(
        LOOPBACK,
        Optional.of(servers.get(host).port()),
        Optional.of(USER),
        Optional.empty(),
        Optional.empty(),
        false);
  }

  private ClusterSpec reachable(ClusterSpec wanted, PlatformName platform) {
    List<NodeSpec> nodes =
        wanted.nodes().stream()
            .map(node ->
                new NodeSpec(
                    node.name(),
                    node.address(),
                    node.interfaceName(),
                    loginTo(node.name()),
                    node.disk(),
                    node.replication(),
                    node.fencing()))
            .toList();
    return new ClusterSpec(
        wanted.name(),
        nodes,
        wanted.virtualIp(),
        wanted.drbd(),
        wanted.postgresql(),
        wanted.pacemaker(),
        Optional.of(platform),
        wanted.el6(),
        wanted
            .witness()
            .map(witness ->
                new WitnessSpec(
                    witness.address(), witness.host().map(host -> loginTo(host.name())))),
        wanted.backup(),
        wanted.alerts(),
        wanted.failover());
  }

  @Override
  public ClusterSpec spec() {
    return spec;
  }

  @Override
  public Secret password() {
    return password;
  }

  @Override
  public String fingerprint(String node) {
    return servers.get(node).fingerprint();
  }

  @Override
  public Clock clock() {
    return clock;
  }

  @Override
  public double speed() {
    return clock.speed();
  }

  @Override
  public void speed(double speed) {
    clock.speed(speed);
  }

  @Override
  public void sleep(Duration time) throws InterruptedException {
    clock.sleep(time);
  }

  @Override
  public void powerOff(String node) {
    // Use a separate thread, because the code that closes connections would swallow an interrupt
    // meant for the caller.
    CompletableFuture.runAsync(() -> machine(node).power(false), Thread::startVirtualThread).join();
  }

  @Override
  public void powerOn(String node) {
    machine(node).power(true);
  }

  /// Power-cycles a node.
  public void reboot(String node) {
    powerOff(node);
    powerOn(node);
  }

  @Override
  public boolean isOn(String node) {
    return machine(node).isOn();
  }

  @Override
  public SimulatedClient client(Secret password) throws RefusedException, InterruptedException {
    return client(network.machines(), password);
  }

  @Override
  public SimulatedClient clientOf(String node, Secret password)
      throws RefusedException, InterruptedException {
    return client(List.of(machine(node)), password);
  }

  private SimulatedClient client(List<Machine> reachable, Secret password)
      throws RefusedException, InterruptedException {
    String address = spec.virtualIp().address();
    var login =
        new LanClient.Login(
            reachable,
            address,
            spec.postgresql().port(),
            address.replaceFirst("\\d+$", "250"),
            "postgres",
            new String(password.reveal(), StandardCharsets.UTF_8));
    LanClient client = served(login::open);
    return statement -> served(() -> client.execute(statement));
  }

  private interface Request<T> {
    T send() throws PostgresException, InterruptedException;
  }

  private static <T> T served(Request<T> request) throws RefusedException, InterruptedException {
    try {
      return request.send();
    } catch (PostgresException e) {
      throw new RefusedException(e.getMessage(), e);
    }
  }

  @Override
  public void cutLink() {
    network.cut(true);
  }

  @Override
  public void restoreLink() {
    network.cut(false);
  }

  @Override
  public void cutInterface(String name, boolean cut) {
    network.cut(name, cut);
  }

  /// The simulated network between the nodes.
  public Network network() {
    return network;
  }

  /// The nodes' fence devices, if the spec configures any. They require {@link #password}.
  public PowerSwitches switches() {
    return switches;
  }

  /// The faults injected on a node.
  public Faults faults(String node) {
    return machine(node).faults();
  }

  /// A node's machine, for tests that inspect or change its state.
  public Machine machine(String node) {
    return Optional.ofNullable(machines.get(node))
        .orElseThrow(() -> new IllegalArgumentException("no simulated node is called " + node));
  }

  @Override
  public List<String> unknownCommands() {
    return machines.values().stream().flatMap(each -> each.unknownCommands().stream()).toList();
  }

  @Override
  public void close() {
    servers.values().forEach(SimulatedSshServer::close);
    machines.values().forEach(each -> each.power(false));
    timeline.close();
  }
}
