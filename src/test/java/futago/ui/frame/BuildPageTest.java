package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.engine.Plan;
import futago.engine.Step;
import futago.engine.Target;
import futago.operation.build.Plans;
import futago.spec.PlatformName;
import futago.spec.SpecReader;
import futago.stage.TalkFixture;
import futago.ui.Picturing;
import futago.ui.ScriptedRuns;
import futago.ui.build.Runs;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javafx.geometry.Bounds;
import org.junit.jupiter.api.Test;

/// Tests the warnings, panes and cards of the Build page with scripted runs.
class BuildPageTest extends WindowFixture {
  /// Opens a cluster whose nodes and top level have these further fields.
  private void begin(String nodeFields, String clusterFields) throws Exception {
    String json =
        """
        {"name": "pgha", "virtualIp": {"address": "192.168.137.200", "prefix": 24},
         "nodes": [
          {"name": "alice", "address": "192.168.137.101", "interface": "eth0" %s},
          {"name": "bob", "address": "192.168.137.102", "interface": "eth0" %s}],
         "postgresql": {"version": "15", "clients": "192.168.137.0/24"},
         "drbd": {"disk": {"device": "/dev/sdb1"}} %s}
        """
            .formatted(nodeFields.formatted(1), nodeFields.formatted(2), clusterFields);
    Plan other =
        Plans.installation(TalkFixture.input(SpecReader.parse(json), PlatformName.DEBIAN_COROSYNC));
    window.begin(other, new ScriptedRuns(other));
  }

  private void picture(String name) throws Exception {
    if (System.getProperty("futago.pictures") != null) {
      Picturing.inAllLooks(
          name,
          new int[] {1280, 800},
          (language, theme) -> {
            window.speak(language);
            window.on(() -> window.frame().theme().set(theme));
            window.draw();
            return window.snapshot();
          });
    }
  }

  @Test
  void anIpmiKeyInTheFileIsReportedBeforeTheBuild() throws Exception {
    begin(
        """
        , "fencing": {"agent": "fence_ipmilan",
          "options": {"ip": "10.0.0.%d", "username": "futago", "hexadecimal_kg": "c0ffee42"}}
        """,
        "");

    assertThat(window.has("#spec-warnings")).isTrue();
    assertThat(window.text("#spec-warnings"))
        .contains("alice", "bob", "hexadecimal_kg")
        .doesNotContain("c0ffee42");
    picture("build-ipmi-key");

    window.fire("#run-stage");
    assertThat(window.has("#spec-warnings")).isFalse();
  }

  @Test
  void aStepOnTheWitnessShowsItsOutput() throws Exception {
    begin("", ", \"witness\": {\"address\": \"192.168.137.9\", \"ssh\": {\"user\": \"root\"}}");
    Step step =
        window.work().slides().plan().steps().stream()
            .filter(each -> each.target() == Target.WITNESS)
            .findFirst()
            .orElseThrow();
    window.on(() -> window.work().runThrough(step.id()));
    window.await(() -> window.work().isDoneThrough(step.id()) && window.isReady());
    window.draw();

    assertThat(window.visibleWords("#pane-witness")).contains("WITNESS", "done on witness");
    assertThat(window.has("#pane-alice")).isFalse();
    picture("build-witness");

    window.select("drbd.mount");
    assertThat(window.has("#pane-witness")).isFalse();
    assertThat(window.has("#pane-alice") && window.has("#pane-bob")).isTrue();
    picture("build-nodes");
  }

  /// A run reports its outcome first, and ends when its locks and its journal are closed.
  @Test
  void theConflictCardsButtonStaysWhereItAppears() {
    var closed = new CompletableFuture<Void>();
    runs.doneBefore("drbd.disk").conflictOfTheDisk();
    Runs slowToEnd =
        (options, isDryRun, listener, ended) ->
            runs.begin(
                options,
                isDryRun,
                listener,
                isDryRun
                    ? ended
                    : error -> {
                      CompletableFuture<?> _ = closed.thenRun(() -> ended.accept(error));
                    });
    window.begin(plan, cluster, slowToEnd);
    List<List<Bounds>> frames = new ArrayList<>();
    Runnable note =
        () -> {
          if (window.has("#conflict-go")) {
            frames.add(List.of(window.place("#conflict-go"), window.place(".slide-scroll")));
          }
        };
    window.on(() -> window.stage().getScene().addPostLayoutPulseListener(note));

    window.runAll();
    window.await(() -> !frames.isEmpty());
    window.settle();
    closed.complete(null);
    window.await(window::isReady);
    window.settle();

    assertThat(window.ask(() -> frames.stream().distinct().toList())).hasSize(1);
    assertThat(window.isInside("#conflict-go", ".slide-scroll")).isTrue();
  }
}
