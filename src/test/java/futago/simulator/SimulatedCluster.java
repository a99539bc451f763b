package futago.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.client.ProbeTarget;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DrbdDevice;
import futago.cluster.model.DrbdRole;
import futago.cluster.reading.ClusterNodes;
import futago.cluster.reading.ClusterReader;
import futago.command.Secret;
import futago.engine.EventListener;
import futago.engine.Plan;
import futago.engine.RunEvent;
import futago.engine.RunOptions;
import futago.engine.RunOutcome;
import futago.engine.RunSummary;
import futago.engine.Runner;
import futago.operation.OperationResult;
import futago.operation.Proposal;
import futago.operation.action.ActionRequest;
import futago.operation.action.ClusterActions;
import futago.operation.build.Site;
import futago.operation.drill.Drill;
import futago.operation.drill.DrillEnvironment;
import futago.operation.drill.DrillPlan;
import futago.operation.drill.DrillRunner;
import futago.platform.Platforms;
import futago.practice.simulation.SimulatedDrills;
import futago.practice.simulation.SimulationAccess;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.simulator.machine.Database;
import futago.simulator.machine.Launcher;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.spec.PlatformName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A cluster on simulated nodes, built and queried over real SSH like real hosts.
public final class SimulatedCluster implements AutoCloseable {
  private static final double SPEED = 60;
  private static final Secret PASSWORD = Secret.of("a password of postgres's");

  public final Simulation simulation;
  private final PlatformName platform;
  private final SimulationAccess access;
  public final ClusterNodes nodes;
  private final ClusterReader reader;

  /// Starts the two nodes of the talk, without a cluster.
  public SimulatedCluster(PlatformName platform) throws IOException {
    this(platform, SPEED);
  }

  /// @param speed simulated seconds per real second
  public SimulatedCluster(PlatformName platform, double speed) throws IOException {
    this(Simulation.start(platform, speed), platform);
  }

  SimulatedCluster(ClusterSpec spec, PlatformName platform) throws IOException {
    this(Simulation.start(spec, platform, SPEED), platform);
  }

  private SimulatedCluster(Simulation simulation, PlatformName platform) throws IOException {
    this.simulation = simulation;
    this.platform = platform;
    this.access = new SimulationAccess(simulation);
    this.nodes = new ClusterNodes(simulation.spec(), node -> () -> access.connect(node));
    this.reader = new ClusterReader(simulation.spec(), nodes, simulation.clock());
  }

  /// Runs all seven installation stages and asserts success.
  public RunSummary apply() throws Exception {
    return done(site -> site.installation(PASSWORD));
  }

  /// Uninstalls the cluster and asserts success.
  ///
  /// @param data whether to delete the database files too
  public RunSummary remove(boolean data) throws Exception {
    return done(site -> site.removal(data));
  }

  /// Runs the installation with the given options and returns the outcome, even a failure.
  public RunOutcome apply(RunOptions options, EventListener events) throws Exception {
    return run(site -> site.installation(PASSWORD), options, events);
  }

  private RunSummary done(Function<Site, Plan> plan) throws Exception {
    var events = new ArrayList<RunEvent>();
    RunOutcome outcome = run(plan, RunOptions.defaults(), events::add);
    assertThat(outcome).as(() -> tail(events)).isInstanceOf(RunOutcome.Done.class);
    everythingIsModelled();
    return outcome.summary();
  }

  private RunOutcome run(Function<Site, Plan> plan, RunOptions options, EventListener events)
      throws Exception {
    return run(simulation.spec(), plan, options, events);
  }

  /// Applies a different spec to the same nodes, with the given fence device secrets.
  RunOutcome apply(ClusterSpec spec, Map<String, Secret> secrets, RunOptions options)
      throws Exception {
    return run(spec, site -> site.installation(PASSWORD, secrets), options, _ -> {});
  }

  private RunOutcome run(
      ClusterSpec spec, Function<Site, Plan> plan, RunOptions options, EventListener events)
      throws Exception {
    try (Site site = access.open(spec)) {
      return new Runner(
              plan.apply(site),
              site.nodes(),
              events,
              options.atPace(simulation.speed()),
              simulation.clock())
          .run();
    }
  }

  public void everythingIsModelled() {
    assertThat(simulation.unknownCommands()).isEmpty();
  }

  private static String tail(List<RunEvent> events) {
    List<String> lines = events.stream().map(Object::toString).toList();
    return String.join("\n", lines.subList(Math.max(0, lines.size() - 40), lines.size()));
  }

  /// Plans and executes an action, and asserts success.
  OperationResult.Done act(ActionRequest request) throws InterruptedException {
    Proposal plan = plan(request);
    assertThat(plan).isInstanceOf(Proposal.Ready.class);
    OperationResult result = carryOut((Proposal.Ready) plan);
    assertThat(result).isInstanceOf(OperationResult.Done.class);
    everythingIsModelled();
    return (OperationResult.Done) result;
  }

  /// Executes a planned action and returns the result, even a failure.
  OperationResult carryOut(Proposal.Ready plan) throws InterruptedException {
    return carryOut(plan, EventListener.NONE);
  }

  /// Executes a planned action and reports its progress to `listener`.
  public OperationResult carryOut(Proposal.Ready plan, EventListener listener)
      throws InterruptedException {
    return actions().execute(plan, listener);
  }

  /// Reads the current cluster status.
  ClusterStatus read() throws InterruptedException {
    return reader.read();
  }

  /// Opens a new connection to a node.
  public RemoteNode connect(NodeSpec node) throws RemoteException {
    return access.connect(node);
  }

  /// Waits until all commands started over SSH have exited.
  void awaitOrphans() throws InterruptedException {
    var poller = new Poller();
    while (simulation.spec().nodes().stream()
        .map(node -> simulation.machine(node.name()))
        .flatMap(machine -> machine.processes().all().stream())
        .filter(process -> process.parent().isEmpty())
        .anyMatch(process -> process.argv().indexOf("-c") == 1)) {
      poller.pause("what was started never ends");
    }
  }

  /// Plans an action against the current cluster state.
  public Proposal plan(ActionRequest request) throws InterruptedException {
    return actions().plan(request);
  }

  /// Returns a drill runner whose test client connects through the virtual IP.
  DrillRunner drills() {
    return new DrillRunner(environment(nodes), Optional.empty());
  }

  /// Polls until the drill is possible, and returns the plan from that poll.
  DrillPlan.Ready awaitPlan(Drill drill) throws InterruptedException {
    return awaitPlan(drills(), drill);
  }

  static DrillPlan.Ready awaitPlan(DrillRunner runner, Drill drill) throws InterruptedException {
    var poller = new Poller();
    while (true) {
      DrillPlan plan = runner.plan(drill);
      if (plan instanceof DrillPlan.Ready ready) {
        return ready;
      }
      poller.pause("%s is possible; last seen: %s", drill, plan);
    }
  }

  /// Returns a drill environment that reaches the nodes through the given connections.
  DrillEnvironment environment(ClusterNodes by) {
    return SimulatedDrills.environment(simulation, by, PASSWORD);
  }

  /// Returns the database as a client reaches it.
  ProbeTarget database() {
    return environment(nodes).target();
  }

  private ClusterActions actions() {
    return new ClusterActions(simulation.spec(), nodes, simulation.clock(), simulation.speed());
  }

  /// Returns the UDP port of Corosync or Heartbeat.
  int membershipPort() {
    return Platforms.planned(platform, simulation.spec()).membership().port(simulation.spec());
  }

  /// Polls until the cluster status matches `wanted`.
  ClusterStatus until(String what, Predicate<ClusterStatus> wanted) throws InterruptedException {
    var poller = new Poller();
    ClusterStatus status = reader.read();
    while (!wanted.test(status)) {
      poller.pause("%s; last seen: %s", what, status);
      status = reader.read();
    }
    return status;
  }

  ClusterStatus awaitHealthyOn(String node) throws InterruptedException {
    return until(
        "all is well, and the database on " + node,
        status -> status.hasFullRedundancy() && status.groupOn().filter(node::equals).isPresent());
  }

  /// Polls until DRBD is disconnected on both nodes.
  void untilTheDisksAreApart() throws InterruptedException {
    until(
        "the disks are apart",
        status -> devices(status).noneMatch(device -> device.connection().established()));
  }

  /// Polls until the cluster is partitioned and both nodes run a database.
  void untilEachIsAlone() throws InterruptedException {
    until(
        "each believes that it is alone",
        status ->
            status.partitioned()
                && simulation.spec().nodes().stream()
                    .map(node -> simulation.machine(node.name()))
                    .allMatch(machine -> machine.part(Database.class).isRunning()));
  }

  /// Polls until, after a partition has ended, only one node is active and the status reports the
  /// split brain.
  ClusterStatus untilOneSideIsLeft() throws InterruptedException {
    return until(
        "one side is left, and the split brain is seen",
        status ->
            status.splitBrain()
                && status.groupOn().isPresent()
                && !status.partitioned()
                && devices(status).filter(device -> device.role() == DrbdRole.PRIMARY).count()
                    == 1);
  }

  private static Stream<DrbdDevice> devices(ClusterStatus status) {
    return status.nodes().stream().flatMap(report -> report.drbd().stream());
  }

  /// Runs a statement locally on a node as postgres and returns its output.
  String sql(String node, String statement) throws InterruptedException {
    Launcher.Outcome outcome =
        simulation.machine(node).launcher().run("postgres", new byte[0], psql(statement));
    assertThat(outcome.status()).as(outcome.error()).isZero();
    return outcome.output().strip();
  }

  /// Returns the `psql` command line that runs a statement locally on a node.
  List<String> psql(String statement) {
    String psql = platform == PlatformName.EL6_HEARTBEAT ? "/usr/pgsql-9.3/bin/psql" : "psql";
    return List.of(psql, "-X", "-At", "-c", statement);
  }

  /// Runs a command as root on a node, asserts success and returns its output.
  String command(String node, String... argv) throws InterruptedException {
    Launcher.Outcome outcome = simulation.machine(node).launcher().run("", argv);
    assertThat(outcome.status()).as(outcome.error()).isZero();
    return outcome.output();
  }

  @Override
  public void close() {
    nodes.close();
    access.close();
    simulation.close();
  }
}
