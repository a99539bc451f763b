package futago.ui.theme;

import futago.local.OperatingSystem;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;

/// Global keyboard shortcuts. Each has an alternative, because function keys have other meanings on
/// macOS.
@SuppressWarnings("ImmutableEnumChecker") // a combination of keys never changes
public enum Keys {
  PRESENT("F5", "Shortcut+Enter"),
  TALK("Shift+F5", "Shortcut+Shift+Enter"),
  EXPLAIN("F1", "Shortcut+I");

  private final KeyCombination alone;
  private final KeyCombination together;

  Keys(String alone, String together) {
    this.alone = KeyCombination.valueOf(alone);
    this.together = KeyCombination.valueOf(together);
  }

  /// Whether the event matches either form of the shortcut.
  public boolean match(KeyEvent event) {
    return alone.match(event) || together.match(event);
  }

  /// Returns the shortcut to display on this operating system.
  @Override
  public String toString() {
    return (OperatingSystem.CURRENT == OperatingSystem.MACOS ? together : alone).getDisplayText();
  }
}
