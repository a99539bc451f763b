package futago.ui.look;

import javafx.scene.Node;
import javafx.scene.control.ScrollPane;

/// Scrolls for a person who has no wheel at hand.
public final class Scrolling {

  /// Of a page this much stays in sight when the next one comes.
  private static final double OVERLAP = 0.15;

  /// Less than a line is not worth a press.
  private static final double SLIGHT = 12;

  private Scrolling() {}

  /// Goes a page down.
  ///
  /// @return whether there was more to be seen
  public static boolean down(ScrollPane pane) {
    double hidden = hidden(pane);
    if (hidden * (1 - pane.getVvalue()) < SLIGHT) {
      return false;
    }
    double page = pane.getViewportBounds().getHeight() * (1 - OVERLAP);
    pane.setVvalue(Math.min(1, pane.getVvalue() + page / hidden));
    return true;
  }

  /// Brings a part into the middle of the pane that it is in.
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
