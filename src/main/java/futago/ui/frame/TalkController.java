package futago.ui.frame;

import futago.cluster.reading.ClusterNodes;
import futago.ui.cluster.LiveDiagram;
import futago.ui.cluster.RepairShortcut;
import futago.ui.talk.LiveDemo;
import futago.ui.talk.NotesWindow;
import futago.ui.talk.TalkModel;
import futago.ui.talk.TalkView;
import futago.ui.theme.Language;
import java.util.Optional;
import java.util.concurrent.Executor;
import javafx.application.Platform;
import javafx.scene.input.KeyEvent;

/// Owns the talk on an open cluster, and handles its keys.
final class TalkController {
  private final TalkModel model;
  private final TalkView view;
  private final Frame frame;
  private final Language language;
  private Optional<NotesWindow> notes = Optional.empty();

  TalkController(
      Frame frame,
      OpenCluster cluster,
      ClusterNodes nodes,
      Language language,
      Executor fxExecutor) {
    this.frame = frame;
    this.language = language;
    ClusterController controller = cluster.controller();
    Optional<LiveDemo> live =
        cluster
            .workshop()
            .workshop()
            .map(
                workshop ->
                    new LiveDemo(
                        workshop,
                        controller.probe(),
                        new RepairShortcut(controller.actions()),
                        language));
    model = new TalkModel(cluster.work().orElseThrow(), nodes, live, fxExecutor);
    var diagram =
        new LiveDiagram(
            controller.model(), language, () -> Platform.getPreferences().isReducedMotion());
    view = new TalkView(model, diagram, controller.probe(), cluster.isSimulated(), language);
  }

  TalkView view() {
    return view;
  }

  /// Runs the action of a key, and returns whether the key has one. Presentation remotes send
  /// either the page keys or the arrow keys.
  boolean handle(KeyEvent event) {
    switch (event.getCode()) {
      case PAGE_DOWN, RIGHT, DOWN, SPACE -> {
        if (event.isAltDown()) {
          model.turn(true);
        } else {
          model.advance();
        }
      }
      case PAGE_UP, LEFT, UP -> model.turn(false);
      case ENTER -> model.run();
      case HOME -> model.restart();
      case N -> toggleNotes();
      default -> {
        return false;
      }
    }
    return true;
  }

  private void toggleNotes() {
    if (notes.isEmpty()) {
      notes =
          Optional.of(
              new NotesWindow(
                  model,
                  view.getScene().getWindow(),
                  frame.theme().get(),
                  language,
                  frame.context().clock()));
    }
    notes.get().toggle();
  }

  void hideNotes() {
    notes.ifPresent(NotesWindow::hide);
  }
}
