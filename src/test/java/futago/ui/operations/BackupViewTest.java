package futago.ui.operations;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.BackupExample;
import futago.cluster.reading.BackupStatusQuery;
import futago.cluster.reading.ClusterNodes;
import futago.operation.ClusterContext;
import futago.remote.CommandResult;
import futago.remote.OutputListener;
import futago.remote.RemoteNode;
import futago.remote.ScriptedNode;
import futago.spec.ClusterSpec;
import futago.ui.TestToolkit;
import futago.ui.ask.Dialogs;
import futago.ui.ask.Overlay;
import futago.ui.plan.OperationWorker;
import futago.ui.theme.Language;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javafx.application.Platform;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.StackPane;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.testfx.util.WaitForAsyncUtils;

/// Tests which commands the backup card runs on the nodes, and which confirmations it requires.
class BackupViewTest {
  private final ScriptedNode alice = new ScriptedNode("alice").answersOthers(0, "");
  private final ScriptedNode bob = new ScriptedNode("bob").answersOthers(0, "");
  private BackupModel model;
  private StackPane root;

  @BeforeEach
  void theCard(@TempDir Path state) throws Exception {
    TestToolkit.start();
    Map<String, RemoteNode> nodes = Map.of("alice", alice, "bob", bob);
    ClusterSpec spec = BackupExample.spec("{\"to\": \"/mnt/nas\"}");
    var cluster =
        new ClusterContext(
            spec,
            new ClusterNodes(spec, node -> () -> nodes.get(node.name())),
            Clock.systemUTC(),
            1);
    model = new BackupModel(new OperationWorker(cluster, Optional.of(state), Platform::runLater));
    on(
        () -> {
          var language = new Language(Locale.ENGLISH);
          var below = new StackPane();
          var overlay = new Overlay(below);
          below.getChildren().add(new BackupView(model, language, new Dialogs(overlay, language)));
          root = (StackPane) new Scene(new StackPane(below, overlay)).getRoot();
          model.update(BackupExample.state(""), BackupExample.NOW);
        });
  }

  @Test
  void tablesComeBackFromAMomentThatCanBeReached() throws Exception {
    alice.on(
        "backup tables", (_, _) -> new CommandResult(0, "result: restored\tpublic.orders\n", ""));
    type("#restore-moment", "2026-12-23 12:00Z");
    press("#restore-take");
    assertThat(said("#restore-problem")).startsWith("No backup covers");
    type("#restore-moment", "2026-12-21 12:00Z");
    type("#restore-tables", "orders、 order lines");
    press("#restore-take");
    press("#dialog-yes");
    assertThat(alice.commands().toString())
        .contains("copy 20261221-020012F", "tables _20261221_120000", "order lines");
    assertThat(said("#backup-results")).contains("Restored as public.orders.");
  }

  @Test
  void everythingTakesTheClustersName() throws Exception {
    type("#restore-moment", "2026-12-21 12:00Z");
    press("#restore-everything");
    type("#dialog-typed", "yes");
    press("#dialog-yes");
    assertThat(alice.commands()).isEmpty();
    type("#dialog-typed", model.spec().name());
    press("#dialog-yes");
    assertThat(alice.commands().toString())
        .contains("prepare 20261221-020012F", "replace 20261221-020012F");
  }

  @Test
  void aCorruptCopyIsUsedOnlyAfterTheClustersNameWasTyped() throws Exception {
    assertThat(root.lookup("#backup-use-corrupt").isVisible()).isFalse();
    String copy =
        "corrupt-copy corrupt-0a1b2c3d last 2026-12-21T21:00:00.5+0900 app.t: invalid page";
    on(() -> model.update(BackupExample.state(copy), BackupExample.NOW));

    press("#backup-use-corrupt");
    assertThat(said(".dialog-text")).contains("app.t: invalid page");
    assertThat(alice.commands()).isEmpty();
    type("#dialog-typed", model.spec().name());
    press("#dialog-yes");

    assertThat(alice.commands().toString())
        .containsSubsequence(
            "accept corrupt-0a1b2c3d",
            "prepare last",
            "2026-12-21 21:00:00.5+0900",
            "replace last");
  }

  @ParameterizedTest
  @ValueSource(strings = {"#backup-forget", "#restore-everything", "#restore-take"})
  void aConfirmationDoesNotSurviveAnotherRestore(String button) throws Exception {
    String kept = "replaced /disk/replaced-1\nreplaced /disk/replaced-2";
    on(() -> model.update(BackupExample.state(kept), BackupExample.NOW));
    type("#restore-moment", "2026-12-21 12:00Z");
    press(button);

    on(
        () ->
            model.update(
                BackupExample.state(kept + "\nreplaced /disk/replaced-3"), BackupExample.NOW));
    if (root.lookup("#dialog-typed") != null) {
      type("#dialog-typed", model.spec().name());
    }
    press("#dialog-yes");

    assertThat(alice.commands()).isEmpty();
    assertThat(model.operation().state().get().toString()).contains("backups.changed");
  }

  @Test
  void aRestoredClusterWritesOnlyAfterItsNameWasTyped() throws Exception {
    var readOnly =
        BackupStatusQuery.read(
            "/mnt/nas", Map.of("alice", "now 1\nwaiting 0\nread-only\nend", "bob", "now 1\nend"));
    on(() -> model.update(readOnly, Instant.ofEpochSecond(1)));
    assertThat(root.lookup("#backup-now").isVisible()).isFalse();

    press("#backup-adopt");
    assertThat(alice.commands()).isEmpty();
    type("#dialog-typed", model.spec().name());
    press("#dialog-yes");

    assertThat(alice.commands().toString()).contains("backup adopt", "backup backup");
  }

  @Test
  void aFullRepositoryIsNotTakenForTheNodesDisk() throws Exception {
    alice.on("backup backup", 1, "futago-backup: [28] No space left on device");
    press("#backup-now");
    assertThat(said("#backup-remedy")).contains("the repository is full");
  }

  @Test
  void aNodeThatIsAwayIsLeftOut() throws Exception {
    var alone =
        BackupStatusQuery.read("/mnt/nas", Map.of("alice", "now 1\nwaiting 0\nend", "bob", ""));
    on(() -> model.update(alone, BackupExample.NOW));
    var proceed = new CountDownLatch(1);
    alice.on(
        "backup backup",
        (_, output) -> {
          output.line(OutputListener.Stream.OUT, "result: waiting-for-backup");
          proceed.await();
          return new CommandResult(0, "result: made\t20261225-020009F\n", "");
        });
    on(() -> ((Button) root.lookup("#backup-now")).fire());
    WaitForAsyncUtils.waitFor(
        1,
        TimeUnit.MINUTES,
        () ->
            WaitForAsyncUtils.waitForAsyncFx(60_000, () -> said("#backup-step"))
                .contains("Another backup is running"));
    proceed.countDown();
    awaitEnd();
    assertThat(said("#backup-results")).contains("Created backup");
    assertThat(bob.commands()).isEmpty();
  }

  private void type(String field, String text) {
    on(() -> ((TextField) root.lookup(field)).setText(text));
  }

  private void press(String button) throws Exception {
    on(() -> ((Button) root.lookup(button)).fire());
    awaitEnd();
  }

  private void awaitEnd() throws Exception {
    WaitForAsyncUtils.waitFor(
        1, TimeUnit.MINUTES, () -> !WaitForAsyncUtils.waitForAsyncFx(60_000, model::isBusy));
  }

  private String said(String label) {
    return ((Label) root.lookup(label)).getText();
  }

  private static void on(Runnable action) {
    WaitForAsyncUtils.waitForAsyncFx(60_000, action);
  }
}
