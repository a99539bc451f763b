package futago.ui.frame;

import futago.cluster.reading.CapturedCluster;
import futago.engine.Plan;
import futago.engine.StepId;
import futago.spec.SpecWriter;
import futago.ui.ScriptedRuns;
import futago.ui.UiFixture;
import futago.ui.run.StepStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/// A window of its own for each test, in a home directory of its own. Its runs and its cluster tell
/// what the test wants.
abstract class WindowFixture {
  final Plan plan = UiFixture.plan();
  final ScriptedRuns runs = new ScriptedRuns(plan);
  final CapturedCluster cluster = new CapturedCluster("healthy");

  @TempDir Path home;

  TestWindow window;

  /// The world around the window.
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
    window.on(
        () ->
            window
                .frame()
                .watch(CapturedCluster.spec(), Optional.empty(), cluster.connections(), () -> {}));
    window.await(() -> window.has("#node-alice"));
  }

  /// Runs the plan until the cluster is there.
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

  /// The cluster's file, as a person has it.
  final Path file() throws IOException {
    return Files.writeString(home.resolve("cluster.json"), SpecWriter.write(plan.spec()));
  }

  /// Opens the plan as that of the file.
  final void beginWithFile() throws IOException {
    window.begin(plan, cluster, runs, Optional.of(file()));
  }
}
