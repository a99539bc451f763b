package futago.ui.drill;

import futago.cluster.client.FakeDatabase;
import futago.cluster.reading.CapturedCluster;
import futago.operation.drill.Drill;
import futago.operation.drill.DrillEnvironment;
import futago.operation.drill.DrillLog;
import futago.operation.drill.DrillOptions;
import futago.spec.ExampleSpec;
import futago.text.Message;
import futago.ui.Picturing;
import futago.ui.theme.Language;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import javafx.application.Platform;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Saves screenshots of the drills page, before a drill runs, to `target/screenshots`: `mvn test
/// -Dtest=*Screenshots`.
class DrillScreenshots {
  private static final ZoneId TOKYO = ZoneId.of("Asia/Tokyo");

  private final Map<String, Callable<Picturing.Shown>> views = new LinkedHashMap<>();

  private final CapturedCluster cluster = new CapturedCluster("healthy");

  @TempDir private Path state;

  private void view(String name, String status, Consumer<DrillModel> choose) {
    views.put(
        "drill-" + name,
        () -> {
          var language = new Language(Locale.ENGLISH);
          var model =
              new DrillModel(
                  DrillEnvironment.real(
                      CapturedCluster.spec(),
                      cluster.connections(),
                      new FakeDatabase(),
                      Optional.empty()),
                  DrillOptions.DEFAULT,
                  new DrillLog(state, "pgha"),
                  () -> false,
                  Platform::runLater);
          List<Drill> offered = Drill.suiting(ExampleSpec.of(Optional.empty()));
          var view = new DrillView(model, offered, language, TOKYO);
          view.setMaxWidth(336);
          model.load();
          model.update(CapturedCluster.status(status));
          choose.accept(model);
          return new Picturing.Shown(view, language);
        });
  }

  @Test
  void ofEveryState() throws Exception {
    var log = new DrillLog(state, "pgha");
    log.add(DrillModelTest.result(Drill.SWITCHOVER, 2_140, 0, List.of()));
    log.add(DrillModelTest.result(Drill.KILL, 31_870, 0, List.of()));
    log.add(
        DrillModelTest.result(
            Drill.CLUSTER_LINK, 7_400, 3, List.of(Message.of("drill.unmet.lost", 3L))));
    view("first", "healthy", _ -> {});
    view(
        "asked",
        "healthy",
        model -> {
          model.choose(Drill.CLUSTER_LINK);
          model.requestConfirmation();
        });
    view(
        "differences",
        "healthy",
        model -> {
          model.update(new CapturedCluster("healthy").hasDifferences(9644).status());
          model.requestConfirmation();
        });
    view(
        "locked",
        "healthy",
        model -> {
          cluster.lockedByCarol(600);
          model.requestConfirmation();
          model.confirm("");
        });
    view("impossible", "offline-bob", model -> model.choose(Drill.POWER_OFF));
    Picturing.of(views);
  }
}
