package futago.ui.theme;

import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.material2.Material2RoundAL;
import org.kordamp.ikonli.material2.Material2RoundMZ;

/// The GUI's icons. An icon never conveys meaning by itself: it always has a label or accessible
/// text.
@SuppressWarnings("ImmutableEnumChecker") // the icons of a font are an enum too
public enum Icon {
  BELL(Material2RoundMZ.NOTIFICATIONS_NONE),
  CHECK(Material2RoundAL.CHECK),
  CLOSE(Material2RoundAL.CLOSE),
  COPY(Material2RoundAL.CONTENT_COPY),
  CUT(Material2RoundAL.CONTENT_CUT),
  DASH(Material2RoundMZ.REMOVE),
  DATABASE(Material2RoundMZ.STORAGE),
  DISK(Material2RoundAL.LAYERS),
  DOWN(Material2RoundAL.KEYBOARD_ARROW_DOWN),
  EDIT(Material2RoundAL.EDIT),
  EXERCISES(Material2RoundMZ.SCHOOL),
  FAILED(Material2RoundMZ.PRIORITY_HIGH),
  FENCE(Material2RoundAL.FLASH_ON),
  FOLDER(Material2RoundAL.FOLDER),
  HELP(Material2RoundAL.HELP_OUTLINE),

  HISTORY(Material2RoundAL.HISTORY),
  HOSTS(Material2RoundAL.DNS),
  LAB(Material2RoundAL.COMPUTER),
  LOCK(Material2RoundAL.LOCK),
  NEXT(Material2RoundAL.CHEVRON_RIGHT),
  PLAY(Material2RoundMZ.PLAY_ARROW),
  POWER(Material2RoundMZ.POWER_SETTINGS_NEW),
  PREVIOUS(Material2RoundAL.CHEVRON_LEFT),
  REPORT(Material2RoundAL.DESCRIPTION),

  RETRY(Material2RoundMZ.REPLAY),
  RETURN(Material2RoundAL.KEYBOARD_RETURN),
  SAVE(Material2RoundMZ.SAVE_ALT),
  SEARCH(Material2RoundMZ.SEARCH),
  SIMULATION(Material2RoundMZ.PLAY_CIRCLE_OUTLINE),
  SKIP(Material2RoundMZ.SKIP_NEXT),
  STOP(Material2RoundMZ.STOP),
  THEME(Material2RoundAL.BRIGHTNESS_MEDIUM),
  TALK(Material2RoundMZ.SLIDESHOW),
  TIMER(Material2RoundMZ.TIMER),
  UP(Material2RoundAL.KEYBOARD_ARROW_UP),
  WARNING(Material2RoundMZ.WARNING);

  private final Ikon ikon;

  Icon(Ikon ikon) {
    this.ikon = ikon;
  }

  /// Creates the icon at a size in pixels, in the color of the surrounding text.
  public FontIcon of(int size) {
    var icon = new FontIcon(ikon);
    icon.setIconSize(size);
    return Widgets.styled(icon, "icon");
  }
}
