package futago.ui.look;

import futago.computer.Computer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.application.ConditionalFeature;
import javafx.application.Platform;
import javafx.scene.Parent;

/// The stylesheets, by subject; a later one may say more about what an earlier one has.
public final class Sheets {
  private static final List<String> SUBJECTS =
      List.of("palette", "controls", "frame", "work", "slide", "cluster", "drill", "connect");

  /// Of a list of fonts JavaFX takes the first or, where that is missing, one whose letters are not
  /// equally wide.
  private static final Optional<String> FONTS =
      switch (Computer.HERE) {
        case LINUX -> Optional.empty();
        case MACOS -> Optional.of("fonts-macos");
        case WINDOWS -> Optional.of("fonts-windows");
      };

  /// What a root is called on a display that cannot show through: menus and the like are square
  /// there, for what is outside of a round corner would be white.
  private static final String OPAQUE = "opaque";

  private Sheets() {}

  /// Lets a root, and what opens above it, look like Futago. On the window's thread.
  public static void dress(Parent root) {
    Stream.concat(SUBJECTS.stream(), FONTS.stream())
        .map(subject -> Sheets.class.getResource("/ui/" + subject + ".css").toExternalForm())
        .forEach(root.getStylesheets()::add);
    root.getStyleClass().add("futago");
    Parts.style(root, OPAQUE, !Platform.isSupported(ConditionalFeature.TRANSPARENT_WINDOW));
  }
}
