package futago.endtoend;

import static futago.endtoend.QuorumHosts.MANAGED;
import static futago.endtoend.QuorumHosts.NONE;
import static futago.endtoend.QuorumHosts.UNMANAGED;
import static futago.endtoend.QuorumHosts.quorum;
import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Run;
import futago.stage.CommonProbes;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Adds, reinstalls and breaks a real witness, and judges the result by Corosync's votes.
@Tag("failover")
class RealWitnessTest {
  private static final String DATABASE = "/etc/corosync/qnetd/nssdb";
  private static final String PROCESSES = "cat /run/units/corosync /run/units/corosync-qdevice";

  private QuorumHosts hosts;

  @BeforeEach
  void startHosts() throws Exception {
    hosts = new QuorumHosts();
  }

  @AfterEach
  void stopHosts() throws Exception {
    hosts.close();
  }

  private void assertAppliedWithVotes() throws Exception {
    assertThat(hosts.apply(MANAGED)).isEqualTo("done");
    assertThat(quorum(hosts.alice)).containsPattern("Total votes: +3");
    assertThat(quorum(hosts.bob)).containsPattern("Total votes: +3");
  }

  private void loseBob() throws Exception {
    hosts.witness.sh("ip link set bob down");
    LabCluster.await(
        "alice is quorate alone",
        Duration.ofMinutes(1),
        () -> quorum(hosts.alice).matches("(?s).*Nodes: +1\n.*Quorate: +Yes.*"));
  }

  @Test
  void aReinstalledWitnessVotesAfterOneRun() throws Exception {
    assertThat(hosts.apply(NONE)).isEqualTo("done");
    hosts.alice.sh("setsid stdbuf -oL corosync-quorumtool -m >/var/log/quorum 2>&1 &");
    // The package is installed and stopped, and its certificate database was deleted.
    assertAppliedWithVotes();
    String before = hosts.alice.sh(PROCESSES);
    assertAppliedWithVotes();
    assertThat(hosts.alice.sh(PROCESSES)).isEqualTo(before);

    hosts.witness.sh("systemctl stop corosync-qnetd; rm -r /var/lib/futago " + DATABASE);
    assertAppliedWithVotes();

    // The server still runs with a database that was replaced.
    hosts.witness.sh("rm -r %s; corosync-qnetd-certutil -i".formatted(DATABASE));
    assertAppliedWithVotes();

    assertThat(hosts.alice.sh("cat /var/log/quorum"))
        .containsPattern("Quorate: +Yes")
        .doesNotContainPattern("Quorate: +No");
    loseBob();
  }

  @Test
  void aLoneNodeKeepsItsVote() throws Exception {
    assertThat(hosts.apply(NONE)).isEqualTo("done");
    assertAppliedWithVotes();
    loseBob();
    String before = hosts.alice.sh(PROCESSES);
    hosts.alice.sh("rm /var/lib/futago/corosync-qdevice-started");
    hosts.bob.sh("ip route add unreachable 10.77.0.11; systemctl stop corosync-qdevice");
    hosts.witness.sh("ip link set bob up");

    assertThat(hosts.apply(MANAGED))
        .startsWith("failed")
        .contains("both nodes are cluster members");

    assertThat(hosts.alice.sh(PROCESSES)).isEqualTo(before);
    assertThat(quorum(hosts.alice)).containsPattern("Quorate: +Yes");
  }

  @Test
  void anUnusableWitnessIsRefusedWithTheReason() throws Exception {
    hosts.startServer("-s req");
    assertThat(hosts.apply(UNMANAGED)).startsWith("refused").contains("requires TLS");
    assertThat(hosts.check(MANAGED)).isEqualTo("done");

    hosts.startServer("-s off");
    assertThat(hosts.check(MANAGED)).contains("has TLS turned off");
    assertThat(hosts.check(UNMANAGED)).isEqualTo("done");

    hosts.witness.sh("kill -STOP $(cat /run/units/corosync-qnetd)");
    assertThat(hosts.check(UNMANAGED)).contains("gets no answer");

    hosts.witness.sh("printf '#!/bin/sh\\necho offline; exit 1' >/usr/local/sbin/systemctl");
    hosts.witness.sh("kill -CONT $(cat /run/units/corosync-qnetd)");
    assertThat(hosts.check(MANAGED)).contains("does not run systemd", "delete \"witness.ssh\"");
  }

  @Test
  void aFailedUndoLeavesTheVote() throws Exception {
    assertThat(hosts.apply(NONE)).isEqualTo("done");
    assertThat(runOnAlice("witness-keep")).isZero();
    assertAppliedWithVotes();

    hosts.alice.sh(
        "ln -s /bin/false /usr/local/sbin/corosync-cfgtool; cp /etc/corosync/corosync.conf /run");
    assertThat(runOnAlice("witness-undo")).isNotZero();
    awaitVote();

    hosts.alice.sh(
        "rm -r /usr/local/sbin/corosync-cfgtool /var/lib/previous; cp /run/corosync.conf"
            + " /etc/corosync");
    assertThat(runOnAlice("witness-keep")).isZero();
    hosts.alice.sh("systemctl stop corosync-qdevice; rm -r /etc/corosync/qdevice/net/nssdb");
    assertThat(runOnAlice("witness-undo")).isZero();
    awaitVote();
  }

  private int runOnAlice(String script) throws Exception {
    return hosts
        .alice
        .run(
            Run.script(
                CommonProbes.shell(script, Map.of()),
                "/var/lib/previous",
                "/etc/corosync/corosync.conf",
                "/etc/default/corosync-qdevice",
                "/etc/corosync/qdevice/net/nssdb",
                "/var/lib/futago/witness/pgha/authority.crt"))
        .status();
  }

  private void awaitVote() throws Exception {
    LabCluster.await(
        "the witness votes for alice",
        Duration.ofMinutes(1),
        () -> quorum(hosts.alice).matches("(?s).*Total votes: +3.*"));
    hosts.alice.sh("systemctl is-active corosync-qdevice && systemctl is-enabled corosync-qdevice");
  }

  /// Only a real connection shows that the server rejects the nodes' heartbeat interval.
  @Test
  void aWitnessThatDoesNotVoteIsTakenOutAgain() throws Exception {
    assertThat(hosts.apply(NONE)).isEqualTo("done");
    String before = hosts.alice.sh("cat /etc/corosync/corosync.conf");
    hosts.startServer("-S heartbeat_interval_min=60000");

    assertThat(hosts.apply(UNMANAGED)).startsWith("failed").contains("error code 13");

    assertThat(hosts.alice.sh("cat /etc/corosync/corosync.conf")).isEqualTo(before);
    assertThat(quorum(hosts.bob)).contains("2Node").containsPattern("Expected votes: +2");
    loseBob();
  }
}
