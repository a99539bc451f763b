package futago.endtoend;

import static futago.endtoend.WitnessBackups.STATE;
import static org.assertj.core.api.Assertions.assertThat;

import futago.practice.lab.BlankWitness;
import futago.practice.lab.Lab;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Reinstalls the third machine of a cluster that keeps its backups there, with a new host key. One
/// run of `apply` must bring back the vote, the record, the backups and WAL archiving, without
/// downtime.
///
/// @param nodes the names of the cluster's nodes
record ReinstalledWitness(
    Lab lab, LabMachines machines, ApplicationClient client, List<String> nodes) {
  /// Runs `apply` once.
  interface Apply {
    /// Returns what the user was told.
    ///
    /// @param fingerprint that of the new host key, as the machine's console shows it
    String confirming(String fingerprint) throws Exception;
  }

  /// Runs the scenario with the CLI and without a terminal.
  static void through(RecommendedCluster cluster) throws Exception {
    Lab lab = cluster.lab();
    Path knownHosts = lab.files().knownHosts();
    String oldKeys = Files.readString(knownHosts);
    new ReinstalledWitness(lab, cluster.machines(), cluster.client(), cluster.nodes())
        .run(fingerprint -> {
          // The alerts go to this machine too.
          lab.addServices();
          // The lab's own logins share this file, and work again once Futago has updated it.
          Files.writeString(knownHosts, oldKeys);
          LabCluster.Result refused = cluster.futago("apply", "--yes", "--accept-host-keys");
          assertThat(refused.status()).isNotZero();
          assertThat(refused.output()).contains("HAS CHANGED", fingerprint);
          assertThat(knownHosts).hasContent(oldKeys);
          return cluster.succeeds("apply", "--yes", "--confirm", fingerprint);
        });
    assertThat(cluster.succeeds("apply", "--yes")).contains("Nothing to do");
  }

  void run(Apply apply) throws Exception {
    boolean firstIsActive =
        machines.tryRun(nodes.getFirst(), "mountpoint /mnt/pgsql-data").isPresent();
    String active = firstIsActive ? nodes.getFirst() : nodes.getLast();
    String standby = nodes.get(1 - nodes.indexOf(active));
    String serverStart = client.serverStartTime();
    var backups = new WitnessBackups(machines);
    List<String> lost = backups.knownTo(active);
    String oldKey = fingerprint();
    assertThat(lost).isNotEmpty();

    BlankWitness.boot(lab);
    String newKey = fingerprint();
    assertThat(newKey).isNotEqualTo(oldKey);
    backups.switchWal(active);
    LabCluster.await(
        "archiving fails",
        Duration.ofMinutes(5),
        () -> machines.run(active, STATE).contains("trouble archive"));

    assertThat(apply.confirming(newKey)).containsPattern("earlier backups.* gone");

    for (String node : nodes) {
      assertThat(machines.run(node, "corosync-quorumtool -s")).containsPattern("Total votes: +3");
      machines.awaitOn(
          node,
          "finds both nodes in the record",
          WitnessRecord.PROGRAM + " show | grep '^holders .*,'");
    }
    List<String> made = backups.knownTo(active);
    assertThat(made).isNotEmpty().doesNotContainAnyElementsOf(lost);
    assertThat(backups.files("backup")).contains(made.getFirst());
    assertThat(machines.run(active, STATE)).doesNotContain("trouble ");
    assertThat(machines.run(standby, STATE)).containsPattern("(?m)^proven \\d+ " + made.getFirst());
    backups.archiveWal(active);
    assertThat(client.serverStartTime()).isEqualTo(serverStart);
  }

  private String fingerprint() throws Exception {
    return machines.run(
        "witness", "ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub | cut -d ' ' -f 2");
  }
}
