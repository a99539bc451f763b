package futago.ui.theme;

import futago.local.OperatingSystem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.application.ConditionalFeature;
import javafx.application.Platform;
import javafx.scene.Parent;
import javafx.scene.text.Font;

/// The stylesheets, one per topic. A later one can override an earlier one.
public final class Stylesheets {
  private static final List<String> SUBJECTS =
      List.of(
          "palette",
          "controls",
          "frame",
          "work",
          "slide",
          "cluster",
          "diagram",
          "drill",
          "connect",
          "workshop",
          "talk");

  /// Fonts are set per operating system. JavaFX uses only the first font of a list, and falls back
  /// to a proportional font if that is missing.
  private static final Optional<String> FONTS =
      switch (OperatingSystem.CURRENT) {
        case LINUX ->
            Optional.of("fonts-without-noto")
                .filter(_ -> !Font.getFamilies().contains("Noto Sans Mono CJK JP"));
        case MACOS -> Optional.of("fonts-macos");
        case WINDOWS -> Optional.of("fonts-windows");
      };

  /// The root's style class on a display without transparent windows. Popups are square there,
  /// because the area outside a rounded corner would be white.
  private static final String OPAQUE = "opaque";

  private Stylesheets() {}

  /// Applies Futago's stylesheets to a root node and its popups. Call on the JavaFX thread.
  public static void applyTo(Parent root) {
    Stream.concat(SUBJECTS.stream(), FONTS.stream())
        .map(subject -> Stylesheets.class.getResource("/ui/" + subject + ".css").toExternalForm())
        .forEach(root.getStylesheets()::add);
    root.getStyleClass().add("futago");
    Widgets.toggleStyle(root, OPAQUE, !Platform.isSupported(ConditionalFeature.TRANSPARENT_WINDOW));
  }
}
