package futago.ui.frame;

import futago.local.OperatingSystem;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Logger;
import java.util.stream.Stream;
import javafx.application.Application;
import javafx.application.Platform;
import javafx.geometry.Rectangle2D;
import javafx.scene.Scene;
import javafx.scene.image.Image;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.stage.Screen;
import javafx.stage.Stage;
import javafx.stage.WindowEvent;

/// The main window: its bounds, keyboard shortcuts and closing.
public final class FutagoWindow {
  /// A strong reference, because a garbage-collected logger loses its filter.
  private static final Logger JAVAFX_LOG = Logger.getLogger("javafx");

  private final Stage stage;
  private final Frame frame;

  /// The JavaFX application, which JavaFX instantiates.
  public static final class Program extends Application {
    private static WindowContext context;
    private static Optional<Path> file;
    private static CompletableFuture<Settings> settings;

    @Override
    public void start(Stage stage) {
      var frame = new Frame(context, settings.join(), Platform::runLater);
      new FutagoWindow(stage, frame).show();
      Thread.setDefaultUncaughtExceptionHandler(new InternalErrorDialog(frame, Platform::runLater));
      FileOpening.handleOpenFileEvents(frame);
      file.ifPresent(frame::open);
    }
  }

  /// Shows the window and returns when it is closed.
  ///
  /// @param file the cluster to open in it
  public static void run(WindowContext context, Optional<Path> file) {
    hideClassPathWarning();
    Program.context = context;
    Program.file = file;
    // The first JSON read takes as long as starting JavaFX, so do both in parallel.
    Program.settings = CompletableFuture.supplyAsync(SettingsFile.of(context)::read);
    Application.launch(Program.class);
  }

  /// JavaFX works from the class path, but warns about it on every start.
  public static void hideClassPathWarning() {
    JAVAFX_LOG.setFilter(record -> !record.getMessage().startsWith("Unsupported JavaFX config"));
  }

  public FutagoWindow(Stage stage, Frame frame) {
    this.stage = stage;
    this.frame = frame;
  }

  /// Shows the window at its previous position.
  public void show() {
    List<Rectangle2D> screens =
        Stream.concat(Stream.of(Screen.getPrimary()), Screen.getScreens().stream())
            .map(Screen::getVisualBounds)
            .toList();
    Settings.Place place = Placement.of(frame.settings().place(), screens);
    var scene = new Scene(frame.node(), place.width(), place.height());
    scene.addEventFilter(KeyEvent.KEY_PRESSED, this::key);
    scene.addEventHandler(KeyEvent.KEY_PRESSED, this::escape);
    FileOpening.enableDragAndDrop(scene, frame);
    if (OperatingSystem.CURRENT == OperatingSystem.MACOS) {
      // Other systems provide their own shortcut for closing a window.
      scene
          .getAccelerators()
          .put(
              KeyCombination.valueOf("Shortcut+W"),
              () -> stage.fireEvent(new WindowEvent(stage, WindowEvent.WINDOW_CLOSE_REQUEST)));
    }
    stage.setScene(scene);
    stage.setTitle("Futago");
    for (int size : new int[] {32, 128}) {
      stage
          .getIcons()
          .add(new Image(FutagoWindow.class.getResourceAsStream("/ui/futago-" + size + ".png")));
    }
    place(place);
    stage.setMaximized(frame.settings().maximized());
    stage.setOnCloseRequest(this::closing);
    stage.setFullScreenExitHint("");
    // By default, Esc would leave full screen even when it is meant for something else.
    stage.setFullScreenExitKeyCombination(KeyCombination.NO_MATCH);
    frame.presenting().addListener((_, _, now) -> stage.setFullScreen(now));
    stage
        .fullScreenProperty()
        .addListener((_, _, full) -> {
          // The talk goes on, because opening its notes can end full screen.
          if (!full && !frame.presentation().isTalking()) {
            frame.presenting().set(false);
          }
        });
    stage.show();
  }

  private void place(Settings.Place place) {
    stage.setMinWidth(Math.min(Placement.MIN_WIDTH, place.width()));
    stage.setMinHeight(Math.min(Placement.MIN_HEIGHT, place.height()));
    stage.setX(place.x());
    stage.setY(place.y());
    stage.setWidth(place.width());
    stage.setHeight(place.height());
  }

  private void key(KeyEvent event) {
    if (!frame.isDialogOpen() && new Shortcuts(frame).handle(event)) {
      event.consume();
    }
  }

  /// Handles Esc after the focused control, so that closing a search does not stop a run.
  private void escape(KeyEvent event) {
    if (event.getCode() == KeyCode.ESCAPE && !frame.isDialogOpen() && frame.escape()) {
      event.consume();
    }
  }

  private void closing(WindowEvent event) {
    if (frame.isBusy()) {
      event.consume();
    }
    frame.confirmIfBusy(this::close);
  }

  private void close() {
    Optional<Settings.Place> place =
        stage.isMaximized() || stage.isFullScreen()
            ? Optional.empty()
            : Optional.of(
                new Settings.Place(
                    stage.getX(), stage.getY(), stage.getWidth(), stage.getHeight()));
    frame.remember(frame.settings().withBounds(place, stage.isMaximized()));
    frame.close();
    // Hide all windows first: exiting the platform with a tooltip open crashes JavaFX.
    javafx.stage.Window.getWindows().stream().toList().forEach(javafx.stage.Window::hide);
  }
}
