package futago.slide;

import futago.engine.Stage;
import futago.spec.ClusterSpec;
import futago.text.Explanations;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Provides the long explanation of a stage, with the user's own host names and addresses. It
/// covers what the stage does and why, what can go wrong, and how to check it manually.
public final class StageExplanation {
  private StageExplanation() {}

  /// Returns the explanation of a stage.
  ///
  /// @return the Markdown text; empty if there is no explanation
  public static Optional<String> of(Stage stage, ClusterSpec spec, Locale locale) {
    return Explanations.markdown(stage.name(), locale, values(spec));
  }

  /// Returns the values of the placeholders in the explanations.
  static Map<String, String> values(ClusterSpec spec) {
    return Map.of(
        "login", spec.postgresql().access().login(),
        "act", spec.nodes().getFirst().name(),
        "sby", spec.nodes().getLast().name(),
        "virtualIp", spec.virtualIp().address(),
        "resource", spec.drbd().resource(),
        "device", spec.drbd().device(),
        "drbdPort", Integer.toString(spec.drbd().port()),
        "mount", spec.drbd().mount(),
        "port", Integer.toString(spec.postgresql().port()));
  }
}
