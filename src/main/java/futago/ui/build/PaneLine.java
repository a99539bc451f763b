package futago.ui.build;

import java.util.function.Function;

/// A line in a node's pane. It is formatted when drawn, so that it follows language changes.
///
/// @param style the style class that sets its color
record PaneLine(String style, Function<PaneFormatter, String> render) {}
