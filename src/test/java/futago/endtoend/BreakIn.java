package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static futago.endtoend.RunningApplication.RECOVERY_TIMEOUT;
import static futago.endtoend.WitnessRecord.WITNESS;
import static org.assertj.core.api.Assertions.assertThat;

import futago.spec.WitnessRepository;
import java.util.List;

/// Root on the active node destroys all that the node's key reaches, and drops a database. A
/// restore must return every row, and the owner must be told.
record BreakIn(RecommendedCluster cluster, String active) {
  private static final String VAULT = WitnessRepository.DIRECTORY + "/kept/*";
  private static final String NOTICE = "were deleted or changed";

  /// The nodes ask the witness every five minutes. The test does not wait for that.
  private static final String ASK = "futago-backup ask_vault";

  /// SFTP has no recursive commands, so the script gets the paths from pgBackRest.
  private static final String DESTROY =
      """
      cd /; settings=/etc/futago-backup
      login="-F none -i $settings/identity -o UserKnownHostsFile=$settings/known_hosts futago-backup@$(
        sed -n 's/^repo1-sftp-host=//p' $settings/pgbackrest.conf)"
      runuser -u postgres -- ssh $login id </dev/null
      echo ransom >/run/ransom && chmod 644 /run/ransom
      futago-backup pgbackrest --recurse --sort=desc repo-ls | grep -v '^\\.$' | while read -r path; do
        printf '%%s\\n' "-put /run/ransom $path" "-rm $path" "-rmdir $path" "-put /run/ransom $path"
      done | sed '1i cd %s' | runuser -u postgres -- sftp -b - $login 2>&1 | grep -c 'Permission denied'
      """
          .formatted(WitnessRepository.DIRECTORY);

  void run() throws Exception {
    LabMachines machines = cluster.machines();
    var backups = new WitnessBackups(machines);
    List<String> made = backups.knownTo(active);
    cluster.asSuperuser("CREATE DATABASE books TEMPLATE template0");
    machines.run(
        active,
        "cd /; runuser -u postgres -- psql -X books -c 'CREATE TABLE ledger AS SELECT"
            + " generate_series(1, 50000) n'");
    String before = cluster.client().query("app", "SELECT now()");
    String segment = backups.archiveWal(active);
    machines.awaitOn(
        WITNESS, "protects " + segment, "ls -R %s | grep %s".formatted(VAULT, segment));

    assertThat(machines.run(active, DESTROY)).doesNotContain("uid=");
    cluster.asSuperuser("DROP DATABASE books");

    String end = machines.run(WITNESS, "date +%s");
    machines.awaitOn(
        WITNESS,
        "has checked the repository again",
        "[ $(stat -c %%Y %s/checked) -gt %s ]".formatted(VAULT, end));
    machines.run(active, "futago-backup list");
    assertThat(backups.knownTo(active)).containsAll(made);
    cluster.succeeds("restore", "--database", "books", "--to", before);
    assertThat(
            machines.run(
                active,
                "cd /; runuser -u postgres -- psql -XAt books -c 'SELECT count(*) FROM ledger'"))
        .isEqualTo("50000");

    machines.run(cluster.peerOf(active), ASK);
    assertThat(cluster.futago("status").output()).contains(NOTICE);
    await(
        "an alert reports the attempt",
        RECOVERY_TIMEOUT,
        () -> cluster.alerts().stream().anyMatch(alert -> alert.contains(NOTICE)));

    machines.run(WITNESS, "rm %s/attempt".formatted(VAULT));
    machines.run(WITNESS, "/usr/local/lib/futago-vault/*/futago-vault.sh check");
    for (String node : cluster.nodes()) {
      machines.run(node, ASK);
    }
    cluster.asSuperuser("DROP DATABASE books");
  }
}
