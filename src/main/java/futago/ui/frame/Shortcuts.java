package futago.ui.frame;

import futago.ui.build.WorkModel;
import futago.ui.theme.Keys;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/// The window's global keyboard shortcuts.
record Shortcuts(Frame frame) {
  private static final List<KeyCode> PAGE_KEYS =
      List.of(KeyCode.DIGIT1, KeyCode.DIGIT2, KeyCode.DIGIT3, KeyCode.DIGIT4, KeyCode.DIGIT5);

  /// Runs the action of a shortcut, and returns whether the key was one.
  boolean handle(KeyEvent event) {
    if (frame.presentation().handle(event)) {
      return true;
    }
    if (Keys.PRESENT.match(event)) {
      frame.presentation().toggle();
    } else if (Keys.TALK.match(event)) {
      frame.presentation().startTalk();
    } else if (Keys.EXPLAIN.match(event)) {
      frame.explain();
    } else if (event.getCode() == KeyCode.R && event.getTarget() instanceof TextInputControl) {
      // At a prompt, Ctrl+R is the habit of searching the shell's history.
      return false;
    } else {
      // AltGr, which types characters, is reported as Ctrl+Alt on Windows.
      return (event.isShortcutDown() && !event.isAltDown())
          ? command(event.getCode())
          : navigate(event);
    }
    return true;
  }

  private boolean command(KeyCode code) {
    switch (code) {
      case DIGIT1, DIGIT2, DIGIT3, DIGIT4, DIGIT5 ->
          frame.showPage(List.of(ClusterPage.values()).get(PAGE_KEYS.indexOf(code)));
      // A Japanese keyboard has the plus sign on the semicolon key.
      case PLUS, EQUALS, ADD, SEMICOLON -> frame.zoom().in();
      case MINUS, SUBTRACT -> frame.zoom().out();
      case DIGIT0, NUMPAD0 -> frame.zoom().reset();
      case R ->
          frame
              .shown()
              .filter(_ -> frame.currentPage() == ClusterPage.BUILD)
              .flatMap(OpenCluster::work)
              .ifPresent(WorkModel::runAll);
      default -> {
        return false;
      }
    }
    return true;
  }

  private boolean navigate(KeyEvent event) {
    KeyCode code = event.getCode();
    // Presentation remotes send Page Up and Page Down, which otherwise scroll a node's output.
    boolean pages = frame.presenting().get() || event.isAltDown();
    // On macOS, Alt and an arrow key move by word in a text field.
    boolean arrows = event.isAltDown() && !(event.getTarget() instanceof TextInputControl);
    if (event.isAltDown() && code == KeyCode.HOME) {
      frame.home();
    } else if (frame.presenting().get() && !event.isAltDown() && code == KeyCode.PAGE_DOWN) {
      remote().ifPresent(PresentationRemote::advance);
    } else if ((pages && code == KeyCode.PAGE_DOWN) || (arrows && code == KeyCode.RIGHT)) {
      remote().ifPresent(remote -> remote.turn(true));
    } else if ((pages && code == KeyCode.PAGE_UP) || (arrows && code == KeyCode.LEFT)) {
      remote().ifPresent(remote -> remote.turn(false));
    } else {
      return false;
    }
    return true;
  }

  private Optional<PresentationRemote> remote() {
    return frame.shown().map(cluster -> new PresentationRemote(frame, cluster));
  }
}
