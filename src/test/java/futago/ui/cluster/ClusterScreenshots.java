package futago.ui.cluster;

import futago.cluster.health.History;
import futago.cluster.health.Incident;
import futago.cluster.health.Look;
import futago.cluster.health.Uptime;
import futago.cluster.model.OutageCause;
import futago.cluster.reading.CapturedCluster;
import futago.cluster.reading.Situation;
import futago.ui.Picturing;
import futago.ui.probe.HeldDatabase;
import futago.ui.probe.ProbeModel;
import futago.ui.theme.Language;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import javafx.application.Platform;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.Test;

/// Saves screenshots of the cluster view in all its states to `target/screenshots`: `mvn test
/// -Dtest=*Screenshots`.
class ClusterScreenshots {
  private static final Instant NOON = Instant.parse("2026-11-23T05:51:10Z");

  /// A view with its models and fake cluster.
  private static final class Scene {
    private final Language language = new Language(Locale.ENGLISH);
    private final TurnedClock clock = new TurnedClock(NOON, ZoneId.of("Asia/Tokyo"));
    private final CapturedCluster cluster;
    private final ClusterModel model = new ClusterModel(CapturedCluster.spec(), clock, 1);
    private final ActionModel actions;
    private final HeldDatabase database = new HeldDatabase();
    private final ProbeModel probe =
        new ProbeModel(database, database, Duration.ofMillis(100), clock, Platform::runLater);
    private final ClusterView view;

    /// @param answers the captured state that the nodes report to an action
    Scene(String answers) {
      cluster = new CapturedCluster(answers);
      actions =
          new ActionModel(model, cluster.worker(clock, Platform::runLater), Platform::runLater);
      view =
          new ClusterView(
              model,
              actions,
              new DiagramModel(model, probe, Optional.empty(), clock, 1),
              probe,
              new ClusterView.Callbacks(
                  () -> {},
                  _ -> {},
                  Optional.empty(),
                  new IncidentLogs(
                      CapturedCluster.spec(),
                      cluster.connections(),
                      (_, _) -> {},
                      language,
                      Platform::runLater)),
              language,
              () -> true,
              clock);
    }

    void then(String... states) {
      for (String state : states) {
        clock.turn(2);
        model.update(CapturedCluster.status(state));
      }
    }

    void look(Look look) {
      model.setActiveOperation(look.doing());
      clock.turn(2);
      model.update(look.status());
    }

    void choose(String id) {
      actions.choose(
          actions.offers().get().stream()
              .filter(offer -> offer.id().equals(id))
              .findFirst()
              .orElseThrow());
    }

    void type(String node) {
      if (view.lookup("#repair-name") instanceof TextField name) {
        name.setText(node);
      }
    }
  }

  private final Map<String, Callable<Picturing.Shown>> views = new LinkedHashMap<>();

  private void view(String name, Consumer<Scene> play) {
    view(name, "healthy", "", play);
  }

  /// @param answers the captured state that the nodes report to an action
  /// @param typed the node whose data is discarded
  private void view(String name, String answers, String typed, Consumer<Scene> play) {
    views.put(
        "cluster-" + name,
        () -> {
          var scene = new Scene(answers);
          play.accept(scene);
          return new Picturing.Shown(scene.view, scene.language, () -> scene.type(typed));
        });
  }

  @Test
  void ofEveryState() throws Exception {
    view(
        "repair",
        "split-brain-detected",
        "alice",
        scene -> {
          scene.then("split-brain-detected");
          scene.choose("repair");
        });
    view(
        "split-brain",
        "split-brain-both-primary",
        "",
        scene -> {
          scene.model.update(SplitBrainViewTest.partitioned());
          scene.choose("repair");
        });
    view(
        "history",
        scene -> {
          scene.then("healthy");
          scene.model.update(
              Situation.of(
                      List.of(
                          "pacemaker-2.1.5 healthy",
                          "alice: client.active = ready 2",
                          "bob: client.standby = ready 2"))
                  .status());
          scene.model.record(
              new History(
                  List.of(
                      new Incident(
                          NOON.minusSeconds(200_000),
                          6,
                          false,
                          OutageCause.NODE_LOST,
                          "bob",
                          Optional.of("alice"),
                          Optional.empty(),
                          false)),
                  List.of(new Uptime(30, 2_592_000, 6), new Uptime(365, 9_000_000, 31))));
        });
    view(
        "serve",
        "newest-away",
        "bob",
        scene -> {
          scene.model.update(scene.cluster.dies("alice").status());
          scene.choose("serve");
        });
    view(
        "switchover-asked",
        scene -> {
          scene.then("healthy");
          scene.choose("switchover");
        });
    view(
        "switchover-differences",
        scene -> {
          scene.model.update(scene.cluster.hasDifferences(9644).status());
          scene.choose("switchover");
        });
    view("switchover-running", ClusterScreenshots::running);
    view("disk-full", ClusterScreenshots::diskFull);
    view(
        "disk-full-asked",
        scene -> {
          diskFull(scene);
          scene.choose("make-room");
        });
    view("disk-full-done", ClusterScreenshots::roomMade);
    view("standby-unready", ClusterScreenshots::standbyLacksAnExtension);
    view(
        "rollback-conflict",
        scene ->
            report(
                scene,
                "replication-cut",
                "warning\trollback-conflict\tnow\tbob\t2027-01-15 07:00 JST"));
    view(
        "rollback-resync",
        scene ->
            report(
                scene,
                "drbd-syncing",
                "event\trolled-back\t1800000000\talice\t1799996400\tpending"));
    view("crashed", scene -> scene.then("healthy", "failed-monitor"));
    view("measuring", ClusterScreenshots::measuring);
    view("loading", _ -> {});
    view(
        "refused",
        scene -> {
          scene.then("offline-bob");
          scene.choose("switchover");
        });
    ofTheTable();
    Picturing.of(views);
  }

  /// Adds one view for each distinct status message in the table, replaying the polls before it.
  private void ofTheTable() throws Exception {
    var said = new HashSet<String>();
    var looks = new ArrayList<Look>();
    List<String> lines = Files.readAllLines(Look.TABLE);
    for (int i = 0; i < lines.size(); i++) {
      Optional<Look> look = Look.of(lines.get(i));
      if (look.isPresent()) {
        if (look.get().seconds() == 0) {
          looks.clear();
        }
        looks.add(look.get());
        if (said.add(lines.get(i + 1))) {
          List<Look> until = List.copyOf(looks);
          view("now-%02d".formatted(said.size()), scene -> until.forEach(scene::look));
        }
      }
    }
  }

  private static void standbyLacksAnExtension(Scene scene) {
    report(
        scene,
        "healthy",
        "warning\tunmet-extension\ttoday\tbob"
            + "\t/usr/share/postgresql/15/extension/postgis.control\tapp: postgis");
  }

  /// Shows a captured state in which bob's health service reports this line.
  private static void report(Scene scene, String state, String line) {
    String report = "%s: health = uptime 9\tstate ok %s ok\tchecked 9\nnow 9";
    List<String> changes =
        List.of(report.formatted("alice", true), report.formatted("bob", false) + "\n" + line);
    scene.model.update(new Situation("pacemaker-2.1.5", state, changes).status());
  }

  private static void diskFull(Scene scene) {
    List<String> full = List.of("alice: data-disk = space 4096 2621440 100");
    scene.model.update(new Situation("pacemaker-2.1.5", "failed-stopped", full).status());
  }

  private static void roomMade(Scene scene) {
    diskFull(scene);
    scene.cluster.prints(
        "alice",
        "make-room",
        """
        released\tfile\t536870912
        available\t520093696
        restores-at\t1610612736
        table\t7516192768\tapp\tpublic.events
        table\t104857600\tapp\tpublic.orders
        wal\t1879048192\t-
        slot\t1761607680\told_replica
        """);
    scene.choose("make-room");
    scene.actions.operation().confirm();
  }

  private static void moved(Scene scene) {
    scene.then("healthy", "moving-stopping", "moving-demoted", "moving-starting", "healthy");
  }

  /// Simulates a 90-second downtime measurement with two outages.
  private static void measuring(Scene scene) {
    moved(scene);
    scene.database.database().down(41_000, 43_050);
    scene.database.database().down(70_000, 78_200);
    scene.database.holdAt(Duration.ofSeconds(92));
    scene.probe.start();
    scene.database.awaitHeld();
  }

  private static void running(Scene scene) {
    scene.then("healthy");
    scene.cluster.hangs("crm_resource", new CountDownLatch(1));
    scene.choose("switchover");
    scene.actions.operation().confirm();
    scene.then("moving-stopping", "moving-demoted");
  }
}
