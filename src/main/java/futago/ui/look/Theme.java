package futago.ui.look;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Light or dark. Colours are in the stylesheet; a view never names one.
public enum Theme {
  LIGHT("ui.theme.light"),
  DARK("ui.theme.dark");

  private final String title;

  Theme(String title) {
    this.title = title;
  }

  /// What it is called, a text key.
  public String title() {
    return title;
  }

  /// The one that this is not.
  public Theme other() {
    return this == LIGHT ? DARK : LIGHT;
  }

  /// The style class of the scene's root.
  public String styleClass() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// The theme of that name, if there is one.
  public static Optional<Theme> of(String name) {
    return Stream.of(values()).filter(theme -> theme.styleClass().equals(name)).findFirst();
  }
}
