package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.platform.program.BackupProgram;
import futago.practice.lab.BlankWitness;
import futago.practice.lab.Lab;
import futago.spec.WitnessRepository;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Reinstalls the third machine of a cluster that keeps its backups there, with a new host key. One
/// run of `apply` must bring back the vote, the backups and WAL archiving, without downtime.
///
/// @param nodes the names of the cluster's nodes
record ReinstalledWitness(
    Lab lab, LabMachines machines, ApplicationClient client, List<String> nodes) {
  private static final String STATE = BackupProgram.PATH + " state";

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
        .run(
            fingerprint -> {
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
    List<String> lost = backupsKnownTo(active);
    String oldKey = fingerprint();
    assertThat(lost).isNotEmpty();

    BlankWitness.boot(lab);
    String newKey = fingerprint();
    assertThat(newKey).isNotEqualTo(oldKey);
    switchWal(active);
    LabCluster.await(
        "archiving fails",
        Duration.ofMinutes(5),
        () -> machines.run(active, STATE).contains("trouble archive"));

    assertThat(apply.confirming(newKey)).containsPattern("earlier backups.* gone");

    for (String node : nodes) {
      assertThat(machines.run(node, "corosync-quorumtool -s")).containsPattern("Total votes: +3");
    }
    List<String> made = backupsKnownTo(active);
    assertThat(made).isNotEmpty().doesNotContainAnyElementsOf(lost);
    assertThat(filesOnWitness("backup")).contains(made.getFirst());
    assertThat(machines.run(active, STATE)).doesNotContain("trouble ");
    assertThat(machines.run(standby, STATE)).containsPattern("(?m)^proven \\d+ " + made.getFirst());
    String next = switchWal(active);
    LabCluster.await(
        "WAL is archived", Duration.ofMinutes(2), () -> filesOnWitness("archive").contains(next));
    assertThat(client.serverStartTime()).isEqualTo(serverStart);
  }

  private String fingerprint() throws Exception {
    return machines.run(
        "witness", "ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub | cut -d ' ' -f 2");
  }

  private List<String> backupsKnownTo(String node) throws Exception {
    return machines.run(node, STATE + " | awk '$1 == \"backup\" { print $2 }'").lines().toList();
  }

  private String filesOnWitness(String directory) throws Exception {
    return machines.run("witness", "ls -R " + WitnessRepository.DIRECTORY + "/" + directory);
  }

  /// Completes a WAL segment, and returns its name.
  private String switchWal(String node) throws Exception {
    return machines.run(
        node,
        "cd /; runuser -u postgres -- psql -XAt -c 'SELECT txid_current()'"
            + " -c 'SELECT pg_walfile_name(pg_switch_wal())' | tail -n 1");
  }
}
