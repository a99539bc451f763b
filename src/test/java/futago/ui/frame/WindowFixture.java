package futago.ui.frame;

import futago.cluster.reading.CapturedCluster;
import futago.engine.Plan;
import futago.engine.StepId;
import futago.spec.SpecWriter;
import futago.ui.ScriptedRuns;
import futago.ui.UiFixture;
import futago.ui.build.StepStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/// Gives each test its own window and home directory, with scripted runs and a fake cluster.
abstract class WindowFixture {
  final Plan plan = UiFixture.plan();
  final ScriptedRuns runs = new ScriptedRuns(plan);
  final CapturedCluster cluster = new CapturedCluster("healthy");

  @TempDir Path home;

  TestWindow window;

  /// Returns the window's context. Override it to change the environment or the connector.
  WindowContext context() throws Exception {
    return TestWindow.context(home);
  }

  @BeforeEach
  final void open() throws Exception {
    window = TestWindow.open(context(), 1280, 800);
  }

  @AfterEach
  void close() throws Exception {
    window.close();
  }

  /// Opens the plan.
  final void begin() {
    window.begin(plan, cluster, runs);
  }

  /// Opens the cluster without its plan.
  final void watch() {
    window.on(() ->
        window
            .frame()
            .watch(CapturedCluster.spec(), Optional.empty(), cluster.connections(), () -> {}));
    window.await(() -> window.has("#node-alice"));
  }

  /// Runs the plan and waits for the cluster page.
  final void build() {
    runs.doneBefore("verify.switch-back");
    begin();
    window.runAll();
    window.await(() -> window.has("#node-alice") && window.has("#notice-good"));
  }

  final StepStatus status(String step) {
    return window.work().run().status(StepId.of(step)).get();
  }

  final void awaitDone(String step) {
    window.await(() -> status(step) == StepStatus.DONE && !window.work().isBusy());
  }

  final String title() {
    return window.text("#slide-title");
  }

  /// Writes the spec to `cluster.json` in the home directory.
  final Path file() throws IOException {
    return Files.writeString(home.resolve("cluster.json"), SpecWriter.write(plan.spec()));
  }

  /// Opens the plan as if it had been loaded from `cluster.json`.
  final void beginWithFile() throws IOException {
    window.begin(plan, cluster, runs, Optional.of(file()));
  }
}
