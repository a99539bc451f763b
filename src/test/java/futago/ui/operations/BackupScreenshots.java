package futago.ui.operations;

import futago.cluster.reading.BackupExample;
import futago.cluster.reading.ClusterNodes;
import futago.operation.ClusterContext;
import futago.remote.OutputListener;
import futago.remote.ScriptedNode;
import futago.spec.ClusterSpec;
import futago.stage.backup.BackupOperation;
import futago.ui.Picturing;
import futago.ui.ask.Dialogs;
import futago.ui.ask.Overlay;
import futago.ui.plan.OperationWorker;
import futago.ui.theme.Language;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import javafx.application.Platform;
import javafx.scene.control.TextField;
import javafx.scene.layout.StackPane;
import org.junit.jupiter.api.Test;

/// Saves screenshots of the Operations page with backups to `target/screenshots`.
class BackupScreenshots {
  @Test
  void wellAndInTrouble() throws Exception {
    Picturing.of(
        Map.of(
            "backups",
            () -> care(""),
            "backups-read-only",
            () -> care("read-only"),
            "backups-corrupt-copy",
            () ->
                care(
                    "copy /mnt/pgsql-data/futago-backup/next\n"
                        + "corrupt-copy corrupt-0a1b2c3d last last app.public.t: invalid page"),
            "backups-full",
            () ->
                care(
                    "trouble archive 1798164600 No space left on device\n"
                        + "copy /var/lib/futago-backup/copy")));
  }

  private static Picturing.Shown care(String trouble) throws Exception {
    ClusterSpec spec = BackupExample.spec("{\"to\": \"sftp://backup@nas/srv/pg\"}");
    var language = new Language(Locale.ENGLISH);
    var busy =
        new ScriptedNode("alice")
            .answersOthers(0, "")
            .on(
                "backup backup",
                (_, output) -> {
                  output.line(OutputListener.Stream.OUT, "progress:40");
                  new CountDownLatch(1).await();
                  throw new AssertionError("the backup never ends");
                });
    var idle = new ScriptedNode("bob").answersOthers(0, "");
    var nodes = new ClusterNodes(spec, node -> () -> node.equals(spec.act()) ? busy : idle);
    var model =
        new BackupModel(
            new OperationWorker(
                new ClusterContext(spec, nodes, Clock.systemUTC(), 1),
                Optional.empty(),
                Platform::runLater));
    var view = new BackupView(model, language, new Dialogs(new Overlay(new StackPane()), language));
    model.update(BackupExample.state(trouble), BackupExample.NOW);
    ((TextField) view.lookup("#restore-moment")).setText("2026-12-24 10:15");
    ((TextField) view.lookup("#restore-tables")).setText("orders, sales.*");
    if (trouble.startsWith("trouble")) {
      model.begin(BackupOperation.backUp(false), Set.of());
    }
    return new Picturing.Shown(
        new OperationsView(
            new OperationsView.Context(
                spec, Optional.of(Path.of("cluster.json")), false, () -> {}, _ -> {}),
            Optional.of(view),
            Optional.empty(),
            language),
        language);
  }
}
