package futago.ui.build;

import java.util.function.Function;

/// A line in a node's pane. It is formatted when drawn, so that it follows language changes.
///
/// @param style the style class that sets its color
record PaneLine(String style, Function<PaneFormatter, String> render) {
  static final String COMMAND = "line-begun";
  static final String OUT = "line-out";
  static final String ERROR = "line-err";
  static final String MARKED = "line-marked";
  static final String GOOD = "line-good";
  static final String BAD = "line-bad";
  static final String FAINT = "line-faint";

  static PaneLine of(String style, String text) {
    return new PaneLine(style, _ -> text);
  }

  static PaneLine omitted(long lines) {
    return new PaneLine(FAINT, text -> text.format("ui.pane.omitted", lines));
  }
}
