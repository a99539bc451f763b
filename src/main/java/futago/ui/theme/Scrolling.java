package futago.ui.theme;

import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/// Programmatic scrolling, for keyboards and presentation remotes.
public final class Scrolling {

  /// The fraction of a page that stays visible after paging down.
  private static final double OVERLAP = 0.15;

  /// A remainder of less than one line is not worth a key press.
  private static final double SLIGHT = 12;

  private Scrolling() {}

  /// Scrolls down one page.
  ///
  /// @return whether there was more to show
  public static boolean down(ScrollPane pane) {
    double hidden = hidden(pane);
    if (hidden * (1 - pane.getVvalue()) < SLIGHT) {
      return false;
    }
    byPages(pane, 1);
    return true;
  }

  /// Makes Page Up and Page Down scroll a whole page of the window.
  public static void withPageKeys(ScrollPane pane) {
    pane.addEventHandler(
        KeyEvent.KEY_PRESSED,
        event -> {
          // A scroll pane ignores these keys while one of its controls has the focus.
          if (event.getCode() == KeyCode.PAGE_DOWN || event.getCode() == KeyCode.PAGE_UP) {
            byPages(pane, event.getCode() == KeyCode.PAGE_DOWN ? 1 : -1);
            event.consume();
          }
        });
  }

  /// Scrolls down, or up if the number is negative.
  public static void byPages(ScrollPane pane, int pages) {
    double page = pane.getViewportBounds().getHeight() * (1 - OVERLAP);
    pane.setVvalue(Math.clamp(pane.getVvalue() + pages * page / Math.max(1, hidden(pane)), 0, 1));
  }

  /// Scrolls a node to the middle of its enclosing scroll pane.
  public static void to(Node part) {
    for (Node above = part; above != null; above = above.getParent()) {
      if (above instanceof ScrollPane pane) {
        pane.getScene().getRoot().applyCss();
        pane.getScene().getRoot().layout();
        double middle =
            pane.getContent().sceneToLocal(part.localToScene(part.getLayoutBounds())).getCenterY();
        double top = middle - pane.getViewportBounds().getHeight() / 2;
        pane.setVvalue(Math.clamp(top / Math.max(1, hidden(pane)), 0, 1));
        return;
      }
    }
  }

  private static double hidden(ScrollPane pane) {
    return pane.getContent().getLayoutBounds().getHeight() - pane.getViewportBounds().getHeight();
  }
}
