package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.ClusterNodes;
import futago.command.Content;
import futago.command.Run;
import futago.command.Secret;
import futago.engine.Plan;
import futago.engine.RunOptions;
import futago.engine.RunOutcome;
import futago.engine.Runner;
import futago.engine.Stage;
import futago.engine.Step;
import futago.operation.ClusterContext;
import futago.operation.action.ActionCommands;
import futago.platform.DrbdTools;
import futago.platform.Platforms;
import futago.platform.ResourceNames;
import futago.platform.program.HealthProgram;
import futago.remote.CommandResult;
import futago.remote.FreeLock;
import futago.remote.OutputListener;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.spec.ClusterSpec;
import futago.spec.ExampleSpec;
import futago.spec.InvalidSpecException;
import futago.spec.IpFamily;
import futago.spec.PlatformName;
import futago.spec.SpecReader;
import futago.spec.SpecWriter;
import futago.stage.AlertInput;
import futago.stage.AppliedSpec;
import futago.stage.HostFacts;
import futago.stage.NodePaths;
import futago.stage.PlanInput;
import futago.stage.TalkFixture;
import futago.stage.Waits;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Futago's cluster on Debian 12. The plan's own steps write and load the configuration. Corosync,
/// Pacemaker, the resource agents and PostgreSQL are real; DRBD is a stub.
final class Futago implements Contender {
  private static final Duration START = Duration.ofMinutes(2);
  private static final String GUARD = "/usr/local/lib/futago-guard";
  private static final String AGENT = "/usr/lib/ocf/resource.d/linbit/drbd";

  /// The size of the disk decides `max_wal_size`, and so the time for crash recovery.
  private static final HostFacts OFFICE_HOSTS =
      new HostFacts(
          Map.of(),
          Optional.empty(),
          false,
          AppliedSpec.NONE,
          Optional.empty(),
          Map.of(),
          false,
          Optional.empty(),
          Optional.of(2L << 40));

  private final TwoHosts hosts;
  private final ClusterSpec spec;
  private final PlanInput input;

  Futago(TwoHosts hosts) {
    this(hosts, ExampleSpec.of(Optional.of(PlatformName.DEBIAN_COROSYNC)));
  }

  Futago(TwoHosts hosts, ClusterSpec spec) {
    this.hosts = hosts;
    this.spec = spec;
    this.input =
        new PlanInput(
            spec,
            spec.firstNode(),
            Platforms.planned(PlatformName.DEBIAN_COROSYNC, spec),
            PlanInput.Secrets.fresh(Secret.of(Outages.PASSWORD)),
            false,
            false,
            false,
            AlertInput.placeholder(spec),
            OFFICE_HOSTS);
  }

  /// The recommended setup, with the witness on the switch.
  static Futago withWitness(TwoHosts hosts, int toleratedPauseSeconds) {
    ObjectNode json = witnessedExample();
    json.withObject("/failover").put("toleratedPauseSeconds", toleratedPauseSeconds);
    return of(hosts, json);
  }

  /// `-Dfutago.failover.section=JSON` sets the `failover` section of `cluster.json`.
  private static ObjectNode witnessedExample() {
    String example = SpecWriter.write(ExampleSpec.of(Optional.of(PlatformName.DEBIAN_COROSYNC)));
    var json = (ObjectNode) JsonMapper.shared().readTree(example);
    json.remove("pacemaker");
    json.set(
        "failover",
        JsonMapper.shared().readTree(System.getProperty("futago.failover.section", "{}")));
    json.withObject("/witness").put("address", "192.168.137.1");
    return json;
  }

  static Futago withFencingAndWitness(TwoHosts hosts) {
    ObjectNode json = witnessedExample();
    for (JsonNode node : json.withArray("nodes")) {
      node.withObject("/fencing").put("agent", "fence_dummy");
      node.withObject("/fencing/options").put("host", node.path("name").asString());
    }
    return of(hosts, json);
  }

  private static Futago of(TwoHosts hosts, ObjectNode json) {
    try {
      return new Futago(hosts, SpecReader.parse(json.toString()));
    } catch (InvalidSpecException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void install(KernelNode node, String program, String script) throws Exception {
    run(
        node,
        Run.script("cat >\"$1\"; chmod 755 \"$1\"", program)
            .withInput(new Content.Text(TwoHosts.script(script))));
  }

  @Override
  public void build() throws Exception {
    if (spec.witness().isPresent()) {
      hosts.network().sh("mkdir /run/corosync-qnetd && corosync-qnetd -s off -c off");
    }
    for (String host : hosts.on()) {
      KernelNode node = hosts.host(host);
      install(node, "/usr/sbin/drbdadm", "drbdadm");
      install(node, "/usr/sbin/drbdsetup", "drbdadm");
      install(node, "/usr/sbin/fence_dummy", "fence_dummy");
      // The agent and the fence handler read /proc/drbd directly, and the stub cannot create a file
      // in /proc.
      node.sh("sed -i 's,test -f /proc/drbd,true,' " + AGENT);
      node.sh("sed -i 's,/proc/drbd,/run/proc-drbd,' /usr/lib/drbd/crm-fence-peer.sh");
    }
    apply("drbd", "drbd.handlers");
    if (spec.witness().isPresent()) {
      new SwitchRecord(hosts, spec).install();
    }
    apply("messaging", "messaging.corosync", "messaging.key");
    hosts.host("alice").sh("mount /dev/drbd0 /mnt/pgsql-data");
    apply("postgresql", "postgresql.initdb", "postgresql.settings", "postgresql.clients");
    apply("postgresql", "postgresql.recovery-target");
    if (spec.postgresql().access().requiresTls()) {
      apply("postgresql", "postgresql.encryption");
    }
    apply("pacemaker", "pacemaker.guard");
    for (String host : hosts.on()) {
      hosts.host(host).sh("sed -i s,/proc/drbd,/run/proc-drbd, " + DrbdTools.FUTAGO_FENCE_PEER);
      // These hosts have only one link; see TwoHosts.breakClientPort.
      hosts.host(host).sh("sed -i \"/WATCH_NETWORK/s/false/true/\" " + GUARD + "/settings.sh");
    }
    hosts.host("alice").sh("umount /mnt/pgsql-data");
    for (String host : hosts.on()) {
      boot(host);
    }
    Run online = Waits.bothOnline(input).probe();
    await("both online", START, () -> hosts.host("alice").run(online).status() == 0);
    apply("pacemaker", "pacemaker.configuration", "pacemaker.load", "pacemaker.running");
  }

  /// Starts `futago-health` on both hosts. Its slow checks and retries come every few seconds.
  void startHealthService() throws Exception {
    startHealthService("s/(READINESS|FETCH|REFUSED|REFUSED_RETRY)_SECONDS=[0-9]+/\\1_SECONDS=4/");
  }

  /// @param change a sed(1) script for its files
  void startHealthService(String change) throws Exception {
    apply("pacemaker", "pacemaker.health");
    for (String host : hosts.on()) {
      hosts
          .host(host)
          .sh(
              """
              cd %s; mkdir %s
              sed -Ei '%s' *.sh
              setsid -f bash "$PWD/futago-health.sh" watch </dev/null >>/var/log/guard.log 2>&1
              """
                  .formatted(HealthProgram.DIRECTORY, HealthProgram.RUN_DIRECTORY, change));
    }
  }

  /// The cluster as an operation sees it.
  ClusterContext context() {
    var nodes = new ClusterNodes(spec, node -> () -> new Connection(node.name()));
    return new ClusterContext(spec, nodes, Clock.systemUTC(), 1);
  }

  private void apply(String stage, String... ids) throws Exception {
    var connections =
        Map.of(
            "alice", FreeLock.on(new Connection("alice")),
            "bob", FreeLock.on(new Connection("bob")));
    List<Step> steps = Stream.of(ids).map(id -> TalkFixture.step(input, id)).toList();
    var plan = new Plan(spec, List.of(new Stage(stage, steps)));
    RunOutcome outcome =
        new Runner(plan, connections, _ -> {}, RunOptions.defaults(), Clock.systemUTC()).run();
    assertThat(outcome).isInstanceOf(RunOutcome.Done.class);
  }

  /// Loads the configuration into the running cluster.
  ///
  /// @param change a sed(1) script that is applied to the configuration first
  void load(String change) throws Exception {
    KernelNode node = hosts.host(active());
    run(
        node,
        Run.script(
            "sed \"$1\" \"$2\" >/tmp/changed.crm", change, NodePaths.resources(input.platform())));
    run(node, input.platform().shell().load("/tmp/changed.crm"));
  }

  /// Whether the host reports that Pacemaker's resource management is disabled.
  boolean isUnmanaged(String host) throws Exception {
    return hosts.host(host).sh("crm_mon -1").contains("Resource management is DISABLED");
  }

  /// Whether a host answers queries.
  boolean serves(String host) throws Exception {
    return hosts.host(host).run(Run.as("postgres", "psql", "-XAtc", "SELECT 1")).status() == 0;
  }

  /// Runs a statement as the superuser on the active host.
  String sql(String statement) throws Exception {
    KernelNode.Result result =
        hosts.host(active()).run(Run.as("postgres", "psql", "-XAtc", statement));
    assertThat(result.status()).as(result.output()).isZero();
    return result.answer().strip();
  }

  /// Returns the PID and start time of the active PostgreSQL server.
  String server() throws Exception {
    return hosts.host(active()).sh("sed -n '1p;3p' " + dataDirectory() + "/postmaster.pid");
  }

  @Override
  public void boot(String host) throws Exception {
    hosts
        .host(host)
        .sh(
            "mkdir -p /var/log/pacemaker; corosync && { setsid pacemakerd </dev/null >/dev/null"
                + " 2>&1 & }");
    if (spec.witness().isPresent()) {
      await(
          "Corosync answers",
          START,
          () -> hosts.host(host).run(Run.asRoot("corosync-cmapctl")).status() == 0);
      int heartbeat = spec.failover().effectiveWitnessHeartbeat() * 1000;
      hosts
          .host(host)
          .sh(
              "mkdir -p /run/corosync-qdevice && corosync-qdevice -S net_heartbeat_interval_max="
                  + heartbeat);
      new SwitchRecord(hosts, spec).startOn(host);
    }
    hosts
        .host(host)
        .sh(
            "mkdir -p /run/futago-guard; setsid bash %s/futago-guard.sh </dev/null >>/var/log/guard.log 2>&1 &"
                .formatted(GUARD));
  }

  @Override
  public boolean isHealthy() throws Exception {
    KernelNode any = hosts.host(hosts.on().getFirst());
    String seen = any.run(Run.script("crm_mon -1 -r")).output();
    return seen.contains("* Promoted: [")
        && seen.contains("* Unpromoted: [")
        && seen.lines().filter(line -> line.contains(":\t Started ")).count()
            == ResourceNames.MEMBERS.size() + (spec.hasFenceDevices() ? spec.nodes().size() : 0)
        // After a power-off, DRBD resource fencing blocks failover until the peer has caught up.
        && !any.run(Run.script("cibadmin --query --scope constraints"))
            .output()
            .contains(ResourceNames.FENCE)
        && (spec.witness().isEmpty() || new SwitchRecord(hosts, spec).namesBothNodes())
        // Clear the fail counts as an operator would, or a second failure within a minute would add
        // to them.
        && any.run(Run.script("crm_resource --wait --timeout=30s && crm_resource --cleanup"))
                .status()
            == 0;
  }

  @Override
  public String evidence() throws Exception {
    return hosts
        .host(hosts.on().getLast())
        .sh(
            "crm_mon -1 -r -f; cat /var/log/guard.log; grep -E ' (warning|error|notice): '"
                + " /var/log/pacemaker/pacemaker.log | tail -n 60");
  }

  @Override
  public String active() throws Exception {
    List<String> primaries =
        hosts.network().sh("cd /mnt/drbd; grep -l Primary *.role").lines().toList();
    assertThat(primaries).as("hosts that are Primary").hasSize(1);
    return primaries.getFirst().replace(".role", "");
  }

  /// Switches over the same way as `futago switchover`.
  @Override
  public void switchOver() throws Exception {
    String from = active();
    Run checkpoint = new ActionCommands(spec, input.platform()).checkpoint();
    KernelNode.Result result = hosts.host(from).run(checkpoint);
    assertThat(checkpoint.succeedsWith()).as(result.output()).contains(result.status());
    run(
        hosts.host(from),
        input
            .platform()
            .shell()
            .moveAndWait(ResourceNames.GROUP, ResourceNames.MEMBERS, TwoHosts.peerOf(from), 120));
  }

  private static void run(KernelNode node, Run run) throws Exception {
    KernelNode.Result result = node.run(run);
    assertThat(result.status()).as(result.output()).isZero();
  }

  @Override
  public String address() {
    return IpFamily.bracketIfIpv6(spec.virtualIp().address());
  }

  @Override
  public String dataDirectory() {
    return input.dataDirectory();
  }

  /// Runs the steps' commands on a host, in place of SSH.
  private final class Connection implements RemoteNode {
    private final String name;

    private Connection(String name) {
      this.name = name;
    }

    @Override
    public String name() {
      return name;
    }

    @Override
    public CommandResult run(Run run, OutputListener output)
        throws RemoteException, InterruptedException {
      try {
        KernelNode.Result result = hosts.host(name).run(run);
        return new CommandResult(result.status(), result.answer(), result.error());
      } catch (IOException e) {
        throw new IllegalStateException(e);
      }
    }

    @Override
    public void close() {}
  }
}
