package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static futago.endtoend.RunningApplication.RECOVERY_TIMEOUT;
import static futago.endtoend.WitnessRecord.WITNESS;
import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Shell;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Wrong clocks, a hole in the repository, power cuts during a restore, and a setting that cannot
/// start, on the recommended cluster. Each method starts and ends with a healthy cluster.
@Tag("lifecycle")
@ExtendWith(StopAtFirstFailure.class)
class RestoreFaultsLabTest {
  private static final String PAUSE = "/usr/local/lib/futago-backup/z.sh";

  @RegisterExtension private static final RecommendedCluster CLUSTER = new RecommendedCluster();

  private final RunningApplication application = CLUSTER.application();
  private final ApplicationClient client = CLUSTER.client();
  private final LabMachines machines = CLUSTER.machines();
  private final WitnessBackups backups = new WitnessBackups(machines);

  private String active;

  @BeforeEach
  void findActiveNode() throws Exception {
    application.awaitRedundancy();
    active = client.servingHost();
  }

  @Test
  void aBriefClockErrorLosesNoRow() throws Exception {
    withClockAhead(active, "3 days", application::awaitWrites);
    application.awaitWrites();
    Set<Long> committed = client.writtenRows();
    Instant target = Instant.now();
    String time = client.query("app", "SELECT now()");
    CLUSTER.asSuperuser("DELETE FROM film_actor");

    LabCluster.log(CLUSTER.succeeds("restore", everything(time)));

    assertThat(client.writtenRows()).containsAll(committed);
    application.acceptLossSince(target);
    application.assertHealthyAndComplete();
  }

  @Test
  void backupsContinueAfterOneFromTheFuture() throws Exception {
    List<String> before = backups.knownTo(active);
    withClockAhead(
        active, "30 days", () -> machines.run(active, "systemctl start futago-backup.service"));
    assertThat(backups.knownTo(active)).hasSizeGreaterThan(before.size());

    withClockAhead(WITNESS, "3650 days", () -> backups.archiveWal(active));
    CLUSTER.succeeds("backup", "--full");

    assertThat(backups.knownTo(active)).containsAll(before);
    // The nodes compare their clocks about once a minute.
    LabCluster.await(
        "all is well",
        Duration.ofMinutes(5),
        () -> CLUSTER.succeeds("status").contains("All is well"));
  }

  @Test
  void aRestoreThatMeetsAHoleHasItListedAndClosed() throws Exception {
    List<String> before = backups.knownTo(active);
    backups.archiveWal(active);
    application.awaitWrites();
    String time = client.query("app", "SELECT now()");
    String lost = backups.archiveWal(active);
    machines.run(
        WITNESS,
        "/usr/local/lib/futago-vault/pgha/futago-vault.sh check; flock /run/futago-vault-pgha/lock"
            + " find /srv/futago-backups -name '%s-*' -delete".formatted(lost));

    LabCluster.Result restore = CLUSTER.futago("restore", "--table", "film", "--to", time);

    LabCluster.log(restore.output());
    assertThat(restore.status()).isNotZero();
    assertThat(restore.output()).contains("gap in the WAL archive", "nearest restorable time");
    backups.awaitAnother(active, before);
    assertThat(CLUSTER.succeeds("backups")).contains("Not restorable");
    application.assertHealthyAndComplete();
  }

  /// @param function where in `futago-backup` the power fails
  @ParameterizedTest
  @CsvSource({"root_exchange, before the switch", "root_complete, after the switch"})
  void aPowerCutDuringTheSwitchIsAnOrdinaryFailover(String function, String outcome)
      throws Exception {
    Instant target = Instant.now();
    String time = client.query("app", "SELECT now()");
    machines.run(
        active,
        "echo %s >%s; chmod a+r %2$s"
            .formatted(
                Shell.quote(function + "() { sync -f \"$mount\"; touch /run/paused; sleep 900; }"),
                PAUSE));
    FutagoRun restore = CLUSTER.start("restore", everything(time));
    machines.awaitOn(
        active, "has stopped the database", "rm /run/paused && rm " + PAUSE + " && sync");

    application.assertFailoverAfterPowerCut(active);

    assertThat(restore.end(RECOVERY_TIMEOUT)).isNotZero();
    if (outcome.startsWith("before")) {
      application.assertComplete(client);
    }
    assertThat(CLUSTER.futago("status").output()).contains("was interrupted " + outcome);
    CLUSTER.restorePower(active);
    application.awaitRedundancy();
    String resumed = CLUSTER.succeeds("restore", everything(time));
    LabCluster.log(resumed);
    application.acceptLossSince(target);
    application.assertHealthyAndComplete();
    CLUSTER.succeeds("restore", "--erase-replaced", "--confirm", "pgha");
  }

  @Test
  void aSettingThatCannotStartIsNamedAndSurvivesAFailover() throws Exception {
    machines.awaitOn(
        active, "has kept the settings", "ls /mnt/pgsql-data/data/futago-running/settings");
    CLUSTER.asSuperuser("ALTER SYSTEM SET shared_buffers = '64GB'");

    LabCluster.Result switchover = CLUSTER.futago("switchover", "--yes");

    assertThat(switchover.status()).isEqualTo(3);
    assertThat(switchover.output()).contains("shared_buffers", "postgresql.auto.conf");
    awaitReport("shared_buffers: PostgreSQL would need");

    application.assertFailoverAfterPowerCut(active);

    CLUSTER.restorePower(active);
    awaitReport("runs with the last settings that worked");
    CLUSTER.asSuperuser("ALTER SYSTEM RESET shared_buffers");
    application.assertHealthyAndComplete();
  }

  private static void awaitReport(String text) throws Exception {
    await(
        "an alert says: " + text,
        RECOVERY_TIMEOUT,
        () -> CLUSTER.alerts().stream().anyMatch(alert -> alert.contains(text)));
    assertThat(CLUSTER.futago("status").output()).contains(text);
  }

  private static String[] everything(String time) {
    return new String[] {"--everything", "--to", time, "--confirm", "pgha"};
  }

  private interface Action {
    void run() throws Exception;
  }

  private void withClockAhead(String machine, String error, Action action) throws Exception {
    String set = "date -s \"@$(date -d '%s' +%%s.%%N)\"";
    machines.run(machine, set.formatted("+" + error));
    action.run();
    machines.run(machine, set.formatted("-" + error));
  }
}
