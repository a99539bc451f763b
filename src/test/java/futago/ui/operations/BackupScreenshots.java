package futago.ui.operations;

import futago.cluster.reading.BackupExample;
import futago.cluster.reading.ClusterNodes;
import futago.operation.ClusterContext;
import futago.operation.ScriptedHosts;
import futago.operation.backup.BackUp;
import futago.remote.OutputListener;
import futago.spec.ClusterSpec;
import futago.stage.backup.RestorePoint;
import futago.ui.Picturing;
import futago.ui.plan.OperationWorker;
import futago.ui.theme.Language;
import futago.ui.theme.Value;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.Test;

/// Saves screenshots of the Operations page with backups to `target/screenshots`.
class BackupScreenshots {
  @Test
  void eachState() throws Exception {
    String corrupt =
        "copy /mnt/pgsql-data/futago-backup/next\n"
            + "corrupt-copy corrupt-0a1b2c3d last last app.public.t: invalid page";
    String full =
        "trouble archive 1798164600 No space left on device\ncopy /var/lib/futago-backup/copy";
    Picturing.of(
        Map.of(
            "backups",
            () -> page(ScriptedHosts.backedUp(""), _ -> {}),
            "backups-table",
            () -> tableRestore(""),
            "backups-ambiguous",
            () ->
                tableRestore(
                    "period 0 1797860000\nperiod 1797850000 1798164619\ninterrupted undone last"),
            "backups-postponed",
            BackupScreenshots::postponed,
            "checklist",
            BackupScreenshots::checklist,
            "backups-read-only",
            () -> page(ScriptedHosts.restored(), _ -> {}),
            "backups-new-hosts",
            () -> page(ScriptedHosts.afterDisaster(), _ -> {}),
            "backups-corrupt-copy",
            () ->
                page(
                    ScriptedHosts.backedUp(corrupt),
                    model -> model.restoreEverything(RestorePoint.LAST)),
            "backups-full",
            () -> page(ScriptedHosts.backedUp(full), model -> model.backUp(new BackUp(false)))));
  }

  private static Picturing.Shown tableRestore(String state) throws Exception {
    Picturing.Shown page = page(ScriptedHosts.backedUp(state), _ -> {});
    Node content = ((ScrollPane) page.view().getChildrenUnmodifiable().getFirst()).getContent();
    ((TextField) content.lookup("#restore-moment")).setText("2026-12-21 12:00Z");
    ((Button) content.lookup("#restore-take")).fire();
    return page;
  }

  private static Picturing.Shown postponed() throws Exception {
    var language = new Language(Locale.ENGLISH);
    return new Picturing.Shown(OperationsViewTest.postponed(() -> {}, language), language);
  }

  private static Picturing.Shown checklist() throws Exception {
    Picturing.Shown page = page(ScriptedHosts.backedUp(""), _ -> {});
    var view = (OperationsView) page.view();
    view.addHistory(
        new HistoryView(
            new Value<>(OperationsViewTest.HISTORY),
            _ -> {},
            ZoneId.of("Asia/Tokyo"),
            page.language()));
    ((Button)
            ((ScrollPane) view.getChildren().getFirst()).getContent().lookup("#operations-backups"))
        .fire();
    return page;
  }

  private static Picturing.Shown page(ScriptedHosts hosts, Consumer<BackupModel> start)
      throws Exception {
    hosts.alice.on(
        "backup backup",
        (_, output) -> {
          output.line(OutputListener.Stream.OUT, "progress:40");
          new CountDownLatch(1).await();
          throw new AssertionError("the backup never ends");
        });
    ClusterSpec spec = hosts.spec();
    var cluster =
        new ClusterContext(
            spec, new ClusterNodes(spec, node -> () -> hosts.connect(node)), Clock.systemUTC(), 1);
    var model =
        new BackupModel(
            new OperationWorker(cluster, Optional.empty(), Platform::runLater), Path.of("."));
    var language = new Language(Locale.ENGLISH);
    var view = new BackupView(model, OperationsPages.databases(cluster), language);
    model.update(cluster.status().backups().orElseThrow(), BackupExample.NOW);
    ((TextField) view.lookup("#restore-moment")).setText("2026-12-24 10:15");
    ((TextField) view.lookup("#restore-tables")).setText("orders, sales.*");
    start.accept(model);
    ChecklistModel checklist = OperationsPages.opened(spec, "backups");
    checklist.update(cluster.status());
    return new Picturing.Shown(
        new OperationsView(
            OperationsPages.context(spec),
            checklist,
            Optional.of(view),
            Optional.empty(),
            language),
        language);
  }
}
