package futago.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Run;
import futago.command.Secret;
import futago.operation.build.Site;
import futago.practice.simulation.SimulationAccess;
import futago.remote.OutputListener;
import futago.remote.RemoteNode;
import futago.spec.ClusterSpec;
import futago.spec.PlatformName;
import futago.spec.SpecReader;
import futago.stage.Witness;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Plans `apply` after a run that was killed between configuring a witness and its first vote.
@Timeout(120)
class WitnessOnTrialTest {
  private static final String SBD = "messaging.watchdog";
  private static final String VOTE = "messaging.witness-vote";

  private static ClusterSpec wanted() throws Exception {
    return SpecReader.parse(
        """
        {"name": "pgha", "witness": {"address": "192.168.137.9"}, "failover": {"watchdog": true},
         "nodes": [{"name": "alice", "address": "192.168.137.101", "interface": "eth0",
                    "fencing": {"agent": "fence_ipmilan", "options": {"ip": "10.9.0.1", "username": "futago"}}},
                   {"name": "bob", "address": "192.168.137.102", "interface": "eth0",
                    "fencing": {"agent": "fence_ipmilan", "options": {"ip": "10.9.0.2", "username": "futago"}}}],
         "virtualIp": {"address": "192.168.137.201"},
         "drbd": {"disk": {"device": "/dev/vdb"}}, "postgresql": {"version": "15"}}
        """);
  }

  private static List<String> steps(SimulationAccess access, ClusterSpec spec) throws Exception {
    try (Site site = access.open(spec)) {
      return site.installation(Secret.password()).steps().stream()
          .map(step -> step.id().value())
          .toList();
    }
  }

  private static void write(RemoteNode node, String file, String text) throws Exception {
    Run run = Run.script("mkdir -p \"${1%/*}\" && echo \"$2\" >\"$1\"", file, text);
    assertThat(node.run(run, OutputListener.NONE).status()).isZero();
  }

  @Test
  void sbdWaitsForTheVoteOfTheFirstWitness() throws Exception {
    try (var simulation = Simulation.start(wanted(), PlatformName.DEBIAN_COROSYNC, 60);
        var access = new SimulationAccess(simulation);
        RemoteNode alice = access.connect(simulation.spec().firstNode())) {
      ClusterSpec spec = simulation.spec();
      String kept = Witness.previousSettings(spec) + "/quorum";
      write(alice, spec.drbd().mount() + "/data/PG_VERSION", "15");
      write(alice, "/etc/corosync/corosync.conf", "    device {");
      assertThat(steps(access, spec)).containsSubsequence(SBD, VOTE);

      write(alice, kept, "    device {");
      assertThat(steps(access, spec)).containsSubsequence(SBD, VOTE);

      write(alice, kept, "    two_node: 1");
      assertThat(steps(access, spec)).containsSubsequence(VOTE, "messaging.witness-accept", SBD);
      assertThat(steps(access, spec.withoutWitness())).contains("messaging.witness-leave");
      assertThat(simulation.unknownCommands()).isEmpty();
    }
  }
}
