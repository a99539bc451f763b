package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Action;
import futago.command.FileScripts;
import futago.command.Run;
import futago.command.Secret;
import futago.command.WriteFile;
import futago.platform.Platforms;
import futago.spec.ClusterSpec;
import futago.spec.ExampleSpec;
import futago.spec.NodeSpec;
import futago.spec.PlatformName;
import futago.spec.SpecReader;
import futago.spec.SpecWriter;
import futago.stage.PlanInput;
import futago.stage.TalkFixture;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// Two linked nodes, alice and bob, that each run a real Heartbeat configured by the steps for the
/// talk's platform.
final class HeartbeatPair implements AutoCloseable {
  /// Heartbeat's log file, because these nodes have no syslog.
  static final String LOG = "/run/ha-log";

  /// The node's init script. It puts `/run`, `/var/lib` and `/etc/ha.d` on tmpfs.
  private static final String FIRST_PROCESS =
      """
      set -e
      hostname "$1"
      mount -t tmpfs tmpfs /run
      mkdir /run/lock /run/kept
      cp -a /etc/ha.d /var/lib/heartbeat /run/kept/
      mount --bind /run/kept/ha.d /etc/ha.d
      mount -t tmpfs tmpfs /var/lib
      cp -a /run/kept/heartbeat /var/lib/
      ip link set lo up
      echo ready
      exec cat
      """;

  private final PlanInput input;
  private final KernelNode alice;
  private final KernelNode bob;

  private HeartbeatPair(PlanInput input, KernelNode alice, KernelNode bob) {
    this.input = input;
    this.alice = alice;
    this.bob = bob;
  }

  /// Creates two connected nodes with the generated files in place.
  ///
  /// @param settings the `heartbeat` field of `cluster.json`
  static HeartbeatPair configured(String settings) throws Exception {
    ClusterSpec example = ExampleSpec.of(Optional.of(PlatformName.EL6_HEARTBEAT));
    String json =
        SpecWriter.write(example).replaceFirst("\\{", "{\n  \"heartbeat\": " + settings + ",");
    ClusterSpec spec = SpecReader.parse(json);
    var input =
        new PlanInput(
            spec,
            spec.firstNode(),
            Platforms.planned(PlatformName.EL6_HEARTBEAT, spec),
            PlanInput.Secrets.fresh(Secret.random(16)));
    KernelNode alice = KernelNode.named("alice", FIRST_PROCESS);
    try {
      var pair = new HeartbeatPair(input, alice, KernelNode.named("bob", FIRST_PROCESS));
      try {
        KernelNode.connect(pair.alice, "eth0", pair.bob);
        pair.configure(pair.alice, spec.nodes().getFirst());
        pair.configure(pair.bob, spec.nodes().getLast());
        return pair;
      } catch (Exception | AssertionError e) {
        pair.bob.close();
        throw e;
      }
    } catch (Exception | AssertionError e) {
      alice.close();
      throw e;
    }
  }

  private void configure(KernelNode node, NodeSpec spec) throws Exception {
    node.sh("ip addr add %s/24 brd + dev eth0; ip link set eth0 up".formatted(spec.address()));
    for (String step : List.of("heartbeat.configuration", "heartbeat.key")) {
      for (Action action : TalkFixture.step(input, step).actions(spec)) {
        assertThat(action).isInstanceOf(WriteFile.class);
        KernelNode.Result written = node.run(FileScripts.write((WriteFile) action));
        assertThat(written.status()).as(written.output()).isZero();
      }
    }
    // The Pacemaker that this Heartbeat would start is no longer packaged. Without it, Heartbeat
    // expects a haresources file.
    node.sh(
        "grep -qx 'pacemaker respawn' /etc/ha.d/ha.cf"
            + " && sed -i 's,^pacemaker respawn$,logfile %s,' /etc/ha.d/ha.cf".formatted(LOG)
            + " && touch /etc/ha.d/haresources");
  }

  KernelNode alice() {
    return alice;
  }

  KernelNode bob() {
    return bob;
  }

  /// Starts Heartbeat on a node, with the step's own command.
  KernelNode.Result start(KernelNode node) throws Exception {
    Run start =
        TalkFixture.step(input, "heartbeat.start").actions(input.act()).stream()
            .filter(Run.class::isInstance)
            .map(Run.class::cast)
            .filter(run -> run.argv().contains("start"))
            .findFirst()
            .orElseThrow();
    return node.run(start);
  }

  /// Starts Heartbeat on both nodes, which must succeed.
  void start() throws Exception {
    for (KernelNode node : List.of(alice, bob)) {
      KernelNode.Result started = start(node);
      assertThat(started.status()).as(started.output()).isZero();
    }
  }

  /// Returns another node's status as reported by `cl_status` on this node.
  static String seenBy(KernelNode node, String other) throws Exception {
    return node.run(Run.asRoot("cl_status", "nodestatus", other)).output().strip();
  }

  @Override
  public void close() throws IOException {
    try (alice) {
      bob.close();
    }
  }
}
