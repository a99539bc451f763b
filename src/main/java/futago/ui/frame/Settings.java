package futago.ui.frame;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The GUI settings that persist between sessions. Contains no secrets.
///
/// @param place the window's bounds; empty for the default
/// @param maximized whether the window was maximized
/// @param theme the theme's name; empty for light
/// @param language the language tag; empty to follow the environment
/// @param recent the opened cluster files, most recent first
/// @param speaker the speaker and the event, for the talk's title slide
/// @param link the address for its closing slide
/// @param zoom the magnification of the window's content; empty for none
public record Settings(
    Optional<Place> place,
    boolean maximized,
    Optional<String> theme,
    Optional<String> language,
    List<String> recent,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> speaker,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> link,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Double> zoom) {
  private static final int KEPT = 100;
  private static final int LONGEST_CREDIT = 500;

  /// The limits for plausible coordinates and sizes, in pixels.
  private static final int LARGEST = 100_000;

  private static final int SMALLEST = 100;

  public Settings {
    recent = recent == null ? List.of() : List.copyOf(recent);
  }

  /// The window's bounds in pixels.
  public record Place(double x, double y, double width, double height) {
    private boolean isOne() {
      return Math.abs(x) <= LARGEST
          && Math.abs(y) <= LARGEST
          && width >= SMALLEST
          && width <= LARGEST
          && height >= SMALLEST
          && height <= LARGEST;
    }
  }

  /// Returns the default settings.
  public static Settings none() {
    return new Settings(
        Optional.empty(),
        false,
        Optional.empty(),
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /// Returns a copy without invalid values, because the file might have been edited.
  Settings sanitized() {
    return new Settings(
        place.filter(Place::isOne),
        maximized,
        theme,
        language,
        recent.stream().filter(Settings::isPath).limit(KEPT).toList(),
        speaker,
        link,
        zoom.filter(Zoom::isLevel));
  }

  /// The recent cluster files that still exist.
  Stream<Path> files() {
    return recent.stream().map(Path::of).filter(Files::isRegularFile);
  }

  private static boolean isPath(String file) {
    try {
      return Path.of(file).isAbsolute();
    } catch (InvalidPathException notAPath) {
      return false;
    }
  }

  Settings withBounds(Optional<Place> where, boolean filled) {
    return new Settings(
        where.or(() -> place), filled, theme, language, recent, speaker, link, zoom);
  }

  Settings withLanguage(String tag) {
    return new Settings(place, maximized, theme, Optional.of(tag), recent, speaker, link, zoom);
  }

  Settings withTheme(String name) {
    return new Settings(place, maximized, Optional.of(name), language, recent, speaker, link, zoom);
  }

  Settings withZoom(double level) {
    return new Settings(
        place, maximized, theme, language, recent, speaker, link, Optional.of(level));
  }

  Settings withCredits(String speakerLine, String address) {
    return new Settings(
        place, maximized, theme, language, recent, credit(speakerLine), credit(address), zoom);
  }

  private static Optional<String> credit(String typed) {
    return Optional.of(typed.substring(0, Math.min(typed.length(), LONGEST_CREDIT)))
        .filter(text -> !text.isBlank());
  }

  Settings opened(String file) {
    var files = new ArrayList<String>();
    files.add(file);
    recent.stream().filter(each -> !each.equals(file)).limit(KEPT - 1).forEach(files::add);
    return new Settings(place, maximized, theme, language, files, speaker, link, zoom);
  }

  Settings without(Path file) {
    return new Settings(
        place,
        maximized,
        theme,
        language,
        recent.stream().filter(each -> !each.equals(file.toString())).toList(),
        speaker,
        link,
        zoom);
  }
}
