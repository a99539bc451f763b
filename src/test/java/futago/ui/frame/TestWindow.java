package futago.ui.frame;

import futago.cluster.reading.CapturedCluster;
import futago.engine.Plan;
import futago.engine.StepId;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.remote.ssh.NodeConnector;
import futago.text.Message;
import futago.ui.Picturing;
import futago.ui.TestToolkit;
import futago.ui.build.NodePaneModel;
import futago.ui.build.Runs;
import futago.ui.build.WorkModel;
import futago.ui.theme.FileDialogs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.image.WritableImage;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.stage.Stage;
import javafx.stage.Window;
import javafx.stage.WindowEvent;
import org.testfx.api.FxRobot;
import org.testfx.robot.MouseRobot;
import org.testfx.util.WaitForAsyncUtils;

/// Drives the real main window on the display that is available to the tests.
final class TestWindow extends WindowParts implements AutoCloseable {
  private final FxRobot robot = new FxRobot();
  private final Frame frame;

  /// Fake file dialogs that save under the suggested name in the home directory, and open the
  /// `cluster.json` in it.
  record Answers(Path home) implements FileDialogs {
    @Override
    public Optional<Path> open(ChooserRequest question, Window owner) {
      return Optional.of(home.resolve("cluster.json"));
    }

    @Override
    public Optional<Path> save(ChooserRequest question, Window owner) {
      return Optional.of(home.resolve(question.name()));
    }

    /// Writes a marker next to the file instead of opening it.
    @Override
    public void show(Path file) {
      try {
        Files.writeString(file.resolveSibling("shown"), file.toString());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private TestWindow(Stage stage, Frame frame) {
    super(stage);
    this.frame = frame;
  }

  /// Returns a context in which every connection times out.
  static WindowContext context(Path home) {
    return context(
        home,
        Map.of(),
        (node, _, _) -> {
          throw new RemoteException(
              node.name(),
              RemoteException.Kind.UNREACHABLE,
              Message.of("remote.timed-out", node.name(), node.address(), "22"),
              Message.of("remote.timed-out.cure", node.name(), node.address(), "22"),
              null);
        });
  }

  /// Returns a context that keeps all of the window's files in the given home directory.
  static WindowContext context(
      Path home, Map<String, String> environment, NodeConnector connector) {
    var all = new HashMap<>(environment);
    all.put("XDG_STATE_HOME", home.resolve("state").toString());
    return new WindowContext(
        all, Locale.ENGLISH, Clock.systemUTC(), home, connector, new Answers(home));
  }

  static TestWindow open(Path home) throws Exception {
    return open(context(home), 1280, 800);
  }

  /// @param width the window width, or 0 to restore the saved position and size
  static TestWindow open(WindowContext context, int width, int height) throws Exception {
    TestToolkit.start();
    // Discard exceptions that threads of earlier tests, such as servers, threw on shutdown.
    WaitForAsyncUtils.clearExceptions();
    TestWindow window =
        get(() -> {
          var stage = new Stage();
          var frame = new Frame(context, SettingsFile.of(context).read(), Platform::runLater);
          new FutagoWindow(stage, frame).show();
          if (width > 0) {
            stage.setX(0);
            stage.setY(0);
            stage.setWidth(width);
            stage.setHeight(height);
          }
          return new TestWindow(stage, frame);
        });
    window.awaitFocus();
    return window;
  }

  /// Waits for the focus, because key presses are lost without it. The wait is limited, because
  /// some displays never report the focus.
  private void awaitFocus() {
    Instant deadline = Instant.now().plus(Duration.ofSeconds(5));
    while (!ask(() -> stage().isFocused()) && Instant.now().isBefore(deadline)) {
      settle();
    }
  }

  /// Opens a plan with scripted runs, and waits for the initial dry run.
  void begin(Plan plan, Runs runs) {
    begin(plan, new CapturedCluster("healthy"), runs);
  }

  /// Opens a plan with scripted runs on the given cluster, and waits for the initial dry run.
  void begin(Plan plan, CapturedCluster cluster, Runs runs) {
    begin(plan, cluster, runs, Optional.empty());
  }

  void begin(Plan plan, CapturedCluster cluster, Runs runs, Optional<Path> file) {
    begin(plan, cluster.nodes(), runs, file);
  }

  void begin(Plan plan, Map<String, RemoteNode> nodes, Runs runs, Optional<Path> file) {
    var opened = new PlannedCluster(plan, nodes, Set.of(), file, () -> {}, Optional.empty());
    on(() -> frame.open(opened, runs));
    await(() -> !work().isBusy());
    draw();
  }

  Frame frame() {
    return frame;
  }

  WorkModel work() {
    return frame.session().orElseThrow().work();
  }

  /// Skips to the wizard's review, and continues from there.
  void finishWizard() {
    fire("#wizard-review");
    click("#wizard-next");
  }

  /// Runs all remaining steps.
  void runAll() {
    on(() -> work().runAll());
  }

  /// Returns whether a plan is open and idle.
  boolean isReady() {
    return has("#run-all") && !work().isBusy();
  }

  void turnTo(ClusterPage side) {
    on(() -> frame.showPage(side));
  }

  void speak(Locale language) {
    on(() -> frame.language().setLocale(language));
  }

  /// Opens the slide of a step.
  void select(String step) {
    on(() -> work().select(StepId.of(step)));
  }

  boolean percentShown() {
    return work().run().panes().stream()
        .map(NodePaneModel::activity)
        .anyMatch(activity -> activity.get().percent().isPresent());
  }

  void click(String selector) {
    Node part = part(Node.class, selector);
    settle();
    // A newly added control has no position until it is laid out.
    draw();
    click(part);
  }

  /// Moves the pointer in one jump, because a gradual move would dominate the test time.
  private void click(Node part) {
    MouseRobot mouse = robot.robotContext().getMouseRobot();
    mouse.moveNoWait(robot.point(part).query());
    mouse.pressNoWait(MouseButton.PRIMARY);
    mouse.releaseNoWait(MouseButton.PRIMARY);
    settle();
  }

  /// Selects a cluster action from its button or from the overflow menu.
  void act(String action) {
    String id = "#action-" + action;
    if (!has(id)) {
      choose("#action-more", id);
    } else {
      click(id);
    }
  }

  /// Opens a menu and clicks an entry.
  void choose(String menu, String entry) {
    click(menu);
    await(() -> robot.lookup(entry).tryQuery().isPresent());
    click(robot.lookup(entry).<Node>query());
  }

  /// Opens the drills page and selects a drill.
  void drill(String name) {
    turnTo(ClusterPage.DRILLS);
    draw();
    choose("#drill-choice", "#drill-" + name);
  }

  /// Presses keys after a layout pass, so that newly added controls can receive them.
  void press(KeyCode... keys) {
    draw();
    Keyboard.press(stage(), keys);
    settle();
  }

  /// Clicks a cluster action as soon as it is available.
  void clickPossible(String action) {
    await(() -> !part(Node.class, action).getStyleClass().contains("unavailable"));
    click(action);
  }

  /// Types into the focused control.
  void type(String text) {
    robot.write(text);
    settle();
  }

  /// Simulates a click on the window's close button.
  void requestClose() {
    on(() -> stage().fireEvent(new WindowEvent(stage(), WindowEvent.WINDOW_CLOSE_REQUEST)));
  }

  boolean isShown() {
    return ask(() -> stage().isShowing());
  }

  /// Lays out the content for the given window size, which can exceed the display.
  void layOut(int width, int height) {
    on(() -> frame.node().resize(width, height));
    settle();
  }

  WritableImage snapshot() {
    return ask(() -> Picturing.snapshot(frame.node()));
  }

  @Override
  public void close() {
    on(() -> {
      frame.close();
      stage().hide();
    });
  }
}
