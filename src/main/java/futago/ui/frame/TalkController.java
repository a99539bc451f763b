package futago.ui.frame;

import futago.cluster.reading.ClusterNodes;
import futago.ui.talk.Credits;
import futago.ui.talk.LiveDemo;
import futago.ui.talk.NotesWindow;
import futago.ui.talk.TalkModel;
import futago.ui.talk.TalkView;
import futago.ui.theme.Language;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.beans.property.SimpleStringProperty;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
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
            .map(workshop ->
                new LiveDemo(workshop, controller.probe(), controller.diagram(), language));
    // The live slides act on observations, even if no build slide has run.
    live.ifPresent(_ -> controller.poll());
    model =
        new TalkModel(
            cluster.work().orElseThrow(),
            nodes,
            live,
            cluster.talkProgress(),
            cluster.renewal(),
            frame.context().clock(),
            fxExecutor);
    view =
        new TalkView(
            model,
            credits(frame),
            cluster.isSimulated(),
            language,
            () -> Platform.getPreferences().isReducedMotion());
  }

  private static Credits credits(Frame frame) {
    var credits =
        new Credits(
            new SimpleStringProperty(frame.settings().speaker().orElse("")),
            new SimpleStringProperty(frame.settings().link().orElse("")));
    Stream.of(credits.speaker(), credits.link())
        .forEach(text ->
            text.addListener((_, _, _) ->
                frame.remember(
                    frame.settings().withCredits(credits.speaker().get(), credits.link().get()))));
    return credits;
  }

  /// Continues the talk.
  ///
  /// @param replaced the talk of the cluster that this one has just replaced
  void resume(Optional<TalkController> replaced) {
    model.resume();
    if (replaced.flatMap(before -> before.notes).filter(NotesWindow::isShown).isPresent()) {
      replaced.get().hideNotes();
      toggleNotes();
    }
  }

  void restart() {
    model.restart();
  }

  void leave() {
    model.leave();
    hideNotes();
  }

  TalkView view() {
    return view;
  }

  /// Runs the action of a key, and returns whether the key has one. Presentation remotes send
  /// either the page keys or the arrow keys.
  boolean handle(KeyEvent event) {
    if (event.getTarget() instanceof TextInputControl && event.getCode() != KeyCode.PAGE_DOWN) {
      return false;
    }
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
        return view.improvise(event.getCode());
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

  private void hideNotes() {
    notes.ifPresent(NotesWindow::hide);
  }
}
