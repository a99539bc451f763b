package futago.cluster.reading;

import futago.cluster.model.ClusterStatus;
import futago.command.Facts;
import futago.operation.ClusterContext;
import futago.operation.action.ClusterActions;
import futago.remote.CommandResult;
import futago.remote.RemoteNode;
import futago.remote.ScriptedNode;
import futago.spec.ClusterSpec;
import futago.ui.plan.OperationWorker;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.function.Function;

/// A fake cluster of alice and bob for tests in other packages. Both nodes replay output captured
/// from real nodes, and a test can change their state or make them unreachable.
public final class CapturedCluster {
  private final CapturedNode alice = new CapturedNode("alice", Captures.DEBIAN_12, "healthy");
  private final CapturedNode bob = new CapturedNode("bob", Captures.DEBIAN_12, "healthy");
  private final ClusterNodes nodes = Example.nodes(() -> alice, () -> bob);

  /// Creates a cluster in the given captured state.
  public CapturedCluster(String state) {
    shows(state);
  }

  /// Returns the status of a captured state.
  public static ClusterStatus status(String state) {
    return Example.status(state);
  }

  /// Returns the status of a state captured from Pacemaker 3.
  public static ClusterStatus statusOfDebian13(String state) {
    return Example.status(
        new CapturedNode("alice", Captures.DEBIAN_13, state),
        new CapturedNode("bob", Captures.DEBIAN_13, state));
  }

  /// The script with which `status` checks the active node if it has no `futago-health`.
  public static String clientCheck() {
    return ClientCheckQuery.probe(Example.SPEC, status("healthy"), true).script();
  }

  /// Makes a node answer the status probes as it did in a captured state.
  public static void replay(String state, ScriptedNode node) {
    Function<String, Facts.Answer> captured =
        question -> CapturedNode.captured(Captures.DEBIAN_12, state, node.name(), question);
    node.answersOthers(CapturedEvidence.completing(node.name(), captured))
        .answers("drbd.generations", 0, captured.apply("drbd.generations").output());
  }

  /// Returns the cluster's spec.
  public static ClusterSpec spec() {
    return Example.SPEC;
  }

  /// Switches both nodes to another captured state.
  public CapturedCluster shows(String state) {
    alice.shows(Captures.DEBIAN_12, state);
    bob.shows(Captures.DEBIAN_12, state);
    return this;
  }

  /// Removes the designated controller (DC). Each node keeps reporting its stale view of the
  /// healthy cluster.
  public CapturedCluster losesItsDc() {
    String healthy = Captures.read(Captures.DEBIAN_12, "healthy", "alice.crm_mon.xml");
    String without = healthy.replaceFirst("<current_dc [^>]*>", "<current_dc present=\"false\"/>");
    alice.says("crm_mon.xml", without);
    bob.says("crm_mon.xml", without);
    return this;
  }

  /// See {@link CapturedNode#runsDebian12}.
  public CapturedCluster runsDebian12() {
    alice.runsDebian12();
    bob.runsDebian12();
    return this;
  }

  public CapturedCluster configuredBy(String version) {
    alice.says("futago-version", version + "\nend");
    return this;
  }

  /// Lets another machine answer for the virtual IP.
  public CapturedCluster findsAddressAt(String mac) {
    alice.says("address-owner", mac);
    bob.says("address-owner", mac);
    return this;
  }

  /// Sets the virtual IP in the CIB.
  public CapturedCluster hasAddress(String address) {
    String resources =
        """
        <resources>
        <primitive id="ipaddr" class="ocf" provider="heartbeat" type="IPaddr2">
        <nvpair name="ip" value="%s" id="ipaddr-instance_attributes-ip"/>
        </primitive>
        </resources>
        """
            .formatted(address);
    alice.says("cib.resources", resources);
    bob.says("cib.resources", resources);
    return this;
  }

  /// Gives a node the `/proc/drbd` that some node had in a captured state.
  public CapturedCluster hasDrbdOf(String node, String state, String capturedOn) {
    node(node)
        .says("proc.drbd", Captures.read(Captures.DEBIAN_12, state, capturedOn + ".proc-drbd.txt"));
    return this;
  }

  /// Gives a node the view of Pacemaker that it had in another captured state.
  public CapturedCluster hasViewOf(String node, String state) {
    node(node).says("crm_mon.xml", Captures.read(Captures.DEBIAN_12, state, node + ".crm_mon.xml"));
    return this;
  }

  /// Puts differences between the disks on record.
  public CapturedCluster hasDifferences(int kib) {
    alice.says("data-disk", "space 4096 262144 200000\nverified\t1790000000\t" + kib);
    return this;
  }

  /// Makes the node unreachable.
  public CapturedCluster dies(String node) {
    node(node)
        .whenAsked(_ -> {
          throw CapturedNode.unreachable(node);
        });
    return this;
  }

  /// Makes the node's commands that contain this text run the callback and succeed.
  public CapturedCluster takes(String node, String part, Runnable meanwhile) {
    node(node).takes(part, meanwhile);
    return this;
  }

  /// Makes commands that contain this text hang on both nodes.
  ///
  /// @param begun counted down when such a command starts
  public CapturedCluster hangs(String part, CountDownLatch begun) {
    CapturedNode.Behaviour hang =
        _ -> {
          begun.countDown();
          new CountDownLatch(1).await();
          throw new AssertionError("nobody ends this");
        };
    alice.does(part, hang);
    bob.does(part, hang);
    return this;
  }

  /// Makes the node's commands that contain this text fail.
  public CapturedCluster fails(String node, String part, String error) {
    node(node).gives(part, new CommandResult(1, "", error));
    return this;
  }

  /// Makes the node's commands that contain this text succeed with the given output.
  public CapturedCluster prints(String node, String part, String output) {
    node(node).prints(part, new CommandResult(0, output, ""));
    return this;
  }

  /// Gives alice's lock to a run on another machine, which has been idle for that long.
  public void lockedByCarol(long idleSeconds) {
    alice.lockedByCarol(idleSeconds);
  }

  /// Reads the current status.
  public ClusterStatus status() {
    try {
      return Example.reader(nodes).read();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /// Returns a watch with long timeouts. The nodes respond immediately, so only a busy test machine
  /// can delay them.
  public ClusterWatch watch() {
    Duration timeout = Duration.ofSeconds(20);
    return new ClusterWatch(Example.SPEC, nodes, InstantSource.system(), timeout, timeout, timeout);
  }

  /// Returns the nodes by name.
  public Map<String, RemoteNode> nodes() {
    return Map.of("alice", alice, "bob", bob);
  }

  public ClusterNodes connections() {
    return nodes;
  }

  /// Returns a worker for the GUI's operations, which writes no journal.
  public OperationWorker worker(InstantSource clock, Executor fxExecutor) {
    return new OperationWorker(
        new ClusterContext(Example.SPEC, nodes, clock, 1), Optional.empty(), fxExecutor);
  }

  public ClusterActions actions() {
    return new ClusterActions(Example.SPEC, nodes, InstantSource.system(), 1);
  }

  private CapturedNode node(String name) {
    return name.equals("alice") ? alice : bob;
  }
}
