package futago.ui.frame;

import futago.log.DebugLog;
import futago.spec.ClusterSpec;
import futago.spec.InvalidSpecException;
import futago.spec.PlatformName;
import futago.spec.SpecReader;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.layout.VBox;

/// Opens a cluster on a background thread, showing a waiting screen and any error. If only one host
/// is reachable, offers to monitor the cluster anyway.
///
/// @param connector connects to the hosts
/// @param fxExecutor schedules a task on the JavaFX thread
record ConnectTask(Frame frame, ClusterConnector connector, Executor fxExecutor) {
  /// The style class of the waiting screen.
  private static final String SHOWN = "opening";

  /// The operation that opens a real or simulated cluster.
  @FunctionalInterface
  interface Operation {
    /// Opens the cluster. Blocks.
    PlannedCluster run(ClusterConnector connector)
        throws ClusterConnector.NotOpenedException, InterruptedException;
  }

  /// Whether a view is the waiting screen.
  static boolean isShown(Node view) {
    return view.getStyleClass().contains(SHOWN);
  }

  /// Opens a cluster file at the given page.
  void file(Path file, ClusterPage page) {
    Path absolute = file.toAbsolutePath();
    frame.confirmReplacing(() ->
        begin(
            "ui.open.connecting",
            with -> with.open(absolute),
            Optional.of(absolute),
            opened -> {
              frame.open(opened);
              frame.showPage(page);
            }));
  }

  /// Opens a stopped cluster where it can be started. Planning its build would prompt for a new
  /// database password, because the database cannot be inspected.
  void stopped(Path file) {
    try {
      ClusterSpec spec = SpecReader.read(file);
      frame.confirmReplacing(() -> {
        var nodes = connector.connections(spec);
        frame.watch(spec, Optional.of(file), nodes, nodes::close);
        frame.cluster().ifPresent(cluster -> cluster.checklist().open("power"));
        frame.showPage(ClusterPage.OPERATIONS);
      });
    } catch (InvalidSpecException e) {
      frame.fail(e.locatedProblems());
    }
  }

  /// Opens two simulated nodes.
  ///
  /// @param then runs once they are open
  void simulation(PlatformName platform, Runnable then) {
    frame.confirmReplacing(() ->
        begin(
            "ui.open.simulating",
            _ -> SimulationLauncher.open(platform),
            Optional.empty(),
            opened -> {
              frame.open(opened);
              then.run();
            }));
  }

  /// Opens the cluster of the running lab.
  void lab(Operation operation) {
    begin("ui.open.connecting", operation, Optional.empty(), frame::open);
  }

  /// Plans a changed spec on the hosts of the open practice cluster, and runs the steps. The
  /// current view stays.
  ///
  /// @param failed runs if the steps could not be planned
  void rebuild(Practice practice, ClusterSpec spec, Runnable failed) {
    start(
        _ -> practice.plan(spec),
        () -> isOpen(practice),
        frame::replaceAndBuild,
        failure -> {
          failed.run();
          failed(failure, Optional.empty());
        });
  }

  /// Replaces the open simulation by a new one. The current view stays.
  void renew(Practice practice) {
    start(
        practice.renewal().orElseThrow(),
        () -> isOpen(practice),
        opened -> {
          practice.talk().stopAwaitingHosts();
          frame.replaceSimulation(opened);
        },
        failure -> {
          practice.talk().stopAwaitingHosts();
          frame.presenting().set(false);
          failed(failure, Optional.empty());
        });
  }

  private boolean isOpen(Practice practice) {
    return frame.opened().get().flatMap(OpenCluster::practice).equals(Optional.of(practice));
  }

  private void begin(
      String messageKey, Operation operation, Optional<Path> file, Consumer<PlannedCluster> show) {
    Runnable back = frame.backAction();
    Node waiting = showWaiting(messageKey, back);
    Consumer<ClusterConnector.NotOpenedException> failed =
        failure -> {
          back.run();
          failed(failure, file);
        };
    start(operation, () -> waiting.getScene() != null, show, failed);
  }

  /// Shows the waiting screen, which is in the scene for as long as the result is wanted.
  Node showWaiting(String messageKey, Runnable back) {
    Language language = frame.language().branch();
    VBox waiting =
        Widgets.styled(
            new VBox(
                16,
                Widgets.label(language.bind(messageKey)),
                Widgets.button(language.bind("ui.cancel"), back, "#opening-cancel")),
            SHOWN);
    waiting.setAlignment(Pos.CENTER);
    frame.show(waiting);
    // Keep the focus off the Cancel button, so that a second Enter does not cancel.
    waiting.requestFocus();
    return waiting;
  }

  private void start(
      Operation operation,
      BooleanSupplier isWanted,
      Consumer<PlannedCluster> show,
      Consumer<ClusterConnector.NotOpenedException> failed) {
    Thread.ofPlatform()
        .daemon()
        .name("futago-open")
        .start(() -> open(operation, isWanted, show, failed));
  }

  /// Opens the cluster, and discards the result if the user has navigated away in the meantime.
  private void open(
      Operation operation,
      BooleanSupplier isWanted,
      Consumer<PlannedCluster> show,
      Consumer<ClusterConnector.NotOpenedException> failed) {
    try {
      PlannedCluster opened = run(operation);
      fxExecutor.execute(() -> {
        if (!isWanted.getAsBoolean()) {
          opened.close().run();
        } else {
          show.accept(opened);
        }
      });
    } catch (ClusterConnector.NotOpenedException e) {
      fxExecutor.execute(() -> {
        if (isWanted.getAsBoolean()) {
          failed.accept(e);
        }
      });
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Whoever waits for the cluster must learn of an internal error too.
  private PlannedCluster run(Operation operation)
      throws ClusterConnector.NotOpenedException, InterruptedException {
    try {
      return operation.run(connector);
    } catch (RuntimeException e) {
      throw new ClusterConnector.NotOpenedException(List.of(DebugLog.internalError(e)));
    }
  }

  private void failed(ClusterConnector.NotOpenedException failure, Optional<Path> file) {
    if (failure.messages().isEmpty()) {
      return;
    }
    if (failure.watchable().isEmpty()) {
      frame.fail(failure.messages());
      return;
    }
    ClusterSpec spec = failure.watchable().get();
    frame
        .dialogs()
        .confirm(
            "ui.open.one-only",
            frame.lines(failure.messages())
                + "\n\n"
                + frame.language().format("ui.open.one-only.text"),
            "ui.open.one-only.watch",
            false,
            () -> {
              var nodes = connector.connections(spec);
              frame.watch(spec, file, nodes, nodes::close);
            });
  }
}
