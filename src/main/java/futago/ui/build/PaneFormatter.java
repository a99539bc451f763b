package futago.ui.build;

import futago.engine.StepId;
import futago.slide.RunEventFormatter;
import futago.text.Message;
import futago.ui.theme.Language;
import java.util.function.Function;

/// Formats the lines of a node's pane.
///
/// @param titles returns the localized title of a step
record PaneFormatter(Language language, Function<StepId, String> titles) {
  String format(String key, Object... arguments) {
    return language.format(key, arguments);
  }

  String format(Message message) {
    return language.format(message);
  }

  RunEventFormatter runs() {
    return new RunEventFormatter(language.texts());
  }

  String of(PaneLine line) {
    return line.render().apply(this);
  }
}
