package futago.ui.operations;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.Backups;
import futago.cluster.reading.BackupExample;
import futago.cluster.reading.CapturedNode;
import futago.cluster.reading.ClusterNodes;
import futago.operation.ClusterContext;
import futago.operation.ScriptedHosts;
import futago.platform.program.BackupProgram;
import futago.remote.CommandResult;
import futago.remote.OutputListener;
import futago.ui.TestToolkit;
import futago.ui.plan.OperationWorker;
import futago.ui.theme.Language;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.testfx.util.WaitForAsyncUtils;

/// Tests which commands the backup card runs on the nodes, and which confirmations it requires.
class BackupViewTest {
  private static final String REPLACED = "replaced /disk/replaced-1\nreplaced /disk/replaced-2";

  private ScriptedHosts hosts;
  private BackupModel model;
  private BackupView view;

  private void show(ScriptedHosts scripted) throws Exception {
    TestToolkit.start();
    hosts = scripted;
    var nodes = new ClusterNodes(hosts.spec(), node -> () -> hosts.connect(node));
    var cluster = new ClusterContext(hosts.spec(), nodes, Clock.systemUTC(), 1);
    Backups backups = cluster.status().backups().orElseThrow();
    model =
        new BackupModel(
            new OperationWorker(cluster, Optional.empty(), Platform::runLater), Path.of("."));
    on(() -> {
      view =
          new BackupView(model, OperationsPages.databases(cluster), new Language(Locale.ENGLISH));
      model.update(backups, BackupExample.NOW);
    });
  }

  @Test
  void tablesAreRestoredToATimeThatABackupCovers() throws Exception {
    show(ScriptedHosts.backedUp("").prints("backup tables", "result: restored\tpublic.orders\n"));
    type("#restore-moment", "2026-12-23 12:00Z");
    press("#restore-take");
    assertThat(panelText()).contains("No backup covers");

    type("#restore-moment", "2026-12-21 12:00Z");
    type("#restore-tables", "orders、 order lines");
    press("#restore-take");
    press("#backup-yes");

    assertThat(backupCalls())
        .contains("copy 20261221-020012F", "tables _20261221_120000", "order lines");
    assertThat(textOf("#backup-results")).contains("Restored as public.orders.");
  }

  @Test
  void aTimeAfterTheLastPollCanBeRestored() throws Exception {
    show(ScriptedHosts.backedUp(""));
    long polled = BackupExample.NOW.getEpochSecond();
    hosts.alice.answers(
        "backups",
        0,
        BackupExample.ofActiveNode("").replace("now " + polled, "now " + (polled + 5)));

    type("#restore-moment", BackupExample.NOW.plusSeconds(3).toString());
    press("#restore-take");
    press("#backup-yes");

    assertThat(backupCalls()).contains("2026-12-25 02:10:22+0000");
  }

  @Test
  void aFullRestoreNeedsTheClustersName() throws Exception {
    show(ScriptedHosts.backedUp(""));
    type("#restore-moment", "2026-12-21 12:00Z");
    press("#restore-everything");
    confirm("yes");
    assertThat(backupCalls()).isEmpty();

    confirm("pgha");

    assertThat(backupCalls()).contains("prepare 20261221-020012F", "replace 20261221-020012F");
  }

  @Test
  void aCorruptCopyNeedsTheClustersNameAndItsToken() throws Exception {
    show(
        ScriptedHosts.backedUp(
            "corrupt-copy corrupt-0a1b2c3d last 2026-12-21T21:00:00.5+0900 app.t: invalid page"));
    press("#backup-use-corrupt");
    assertThat(panelText()).contains("app.t: invalid page");
    confirm("pgha");
    confirm("pgha");
    assertThat(backupCalls()).isEmpty();

    confirm("corrupt-0a1b2c3d");

    assertThat(backupCalls())
        .containsSubsequence(
            "accept corrupt-0a1b2c3d",
            "prepare last",
            "2026-12-21 21:00:00.5+0900",
            "replace last");
  }

  @Test
  void aRestoreThatFindsCorruptionAsksAboutIt() throws Exception {
    show(ScriptedHosts.backedUp(""));
    assertThat(view.lookup("#backup-use-corrupt").isVisible()).isFalse();
    String copy =
        "corrupt-copy corrupt-0a1b2c3d 20261221-020012F 2026-12-21T12:00:00+0000 app.t: invalid"
            + " page";
    hosts.alice.on(
        "backup prepare",
        (_, _) -> {
          hosts.alice.answers("backups", 0, BackupExample.ofActiveNode(copy));
          return new CommandResult(backupCalls().contains("accept") ? 0 : 1, "", "");
        });
    type("#restore-moment", "2026-12-21 12:00Z");
    press("#restore-everything");
    confirm("pgha");
    assertThat(panelText()).contains("app.t: invalid page");
    assertThat(backupCalls()).doesNotContain("replace");

    confirm("corrupt-0a1b2c3d");

    assertThat(backupCalls()).containsSubsequence("accept corrupt-0a1b2c3d", "replace 20261221");
  }

  @ParameterizedTest
  @ValueSource(strings = {"#backup-forget", "#restore-everything", "#restore-take"})
  void aConfirmationDoesNotSurviveAnotherRestore(String button) throws Exception {
    show(ScriptedHosts.backedUp(REPLACED));
    type("#restore-moment", "2026-12-21 12:00Z");
    press(button);
    hosts.alice.answers(
        "backups", 0, BackupExample.ofActiveNode(REPLACED + "\nreplaced /disk/replaced-3"));

    if (view.lookup("#backup-typed") != null) {
      type("#backup-typed", "pgha");
    }
    press("#backup-yes");

    assertThat(backupCalls()).isEmpty();
    assertThat(textOf("#backup-results")).contains("The cluster changed");
  }

  @Test
  void aRestoredClusterWritesOnlyAfterItsNameWasTypedAndThenTestsItsBackup() throws Exception {
    show(ScriptedHosts.restored());
    assertThat(view.lookup("#backup-now").isVisible()).isFalse();
    press("#backup-adopt");
    assertThat(backupCalls()).isEmpty();

    confirm("pgha");

    assertThat(backupCalls()).containsSubsequence("backup adopt", "backup backup", "backup prove");
  }

  @Test
  void aDisasterRecoveryRestoresToTheChosenTime() throws Exception {
    show(ScriptedHosts.restored());
    type("#recover-moment", "yesterday");
    press("#backup-recover");
    assertThat(textOf("#recover-problem")).contains("not a valid time");

    type("#recover-moment", "2026-12-21 12:00Z");
    press("#backup-recover");
    confirm("pgha");

    assertThat(backupCalls()).containsSubsequence("prepare last", "2026-12-21 12:00:00+0000");
  }

  @Test
  void aFullRepositoryIsNotTakenForTheNodesDisk() throws Exception {
    show(ScriptedHosts.backedUp(""));
    hosts.alice.on("backup backup", 1, "futago-backup: [28] No space left on device");

    press("#backup-now");

    assertThat(textOf("#backup-remedy")).contains("the repository is full");
  }

  @Test
  void aBackupRunsWithoutAnUnreachableStandby() throws Exception {
    show(ScriptedHosts.backedUp(""));
    hosts.bob.whenAsked((_, _) -> {
      throw CapturedNode.unreachable("bob");
    });
    var proceed = new CountDownLatch(1);
    hosts.alice.on(
        "backup backup",
        (_, output) -> {
          output.line(OutputListener.Stream.OUT, "result: waiting-for-backup");
          proceed.await();
          return new CommandResult(0, "result: made\t20261225-020009F\n", "");
        });

    on(() -> ((Button) view.lookup("#backup-now")).fire());
    WaitForAsyncUtils.waitFor(
        1, TimeUnit.MINUTES, () -> panelText().contains("Another backup is running"));
    proceed.countDown();
    awaitEnd();

    assertThat(textOf("#backup-results")).contains("bob is not responding", "Created backup");
    assertThat(hosts.bob.commands()).isEmpty();
  }

  private String backupCalls() {
    return Stream.of(hosts.alice, hosts.bob)
        .flatMap(node -> node.commands().stream())
        .filter(command -> command.startsWith(BackupProgram.PATH))
        .collect(Collectors.joining("\n"));
  }

  private void confirm(String typed) throws Exception {
    type("#backup-typed", typed);
    press("#backup-yes");
  }

  private void type(String field, String text) {
    on(() -> ((TextField) view.lookup(field)).setText(text));
  }

  private void press(String button) throws Exception {
    on(() -> ((Button) view.lookup(button)).fire());
    awaitEnd();
  }

  private void awaitEnd() throws Exception {
    WaitForAsyncUtils.waitFor(
        1, TimeUnit.MINUTES, () -> !WaitForAsyncUtils.waitForAsyncFx(60_000, model::isBusy));
  }

  private String textOf(String label) {
    return ((Label) view.lookup(label)).getText();
  }

  private String panelText() {
    return WaitForAsyncUtils.waitForAsyncFx(
        60_000,
        () ->
            view.lookup("#backup-panel").lookupAll(".label").stream()
                .map(label -> ((Label) label).getText())
                .collect(Collectors.joining("\n")));
  }

  private static void on(Runnable action) {
    WaitForAsyncUtils.waitForAsyncFx(60_000, action);
  }
}
