package futago.ui.frame;

import futago.local.Directories;
import futago.local.Folders;
import futago.local.PrivateFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/// Stores the settings in `window.json`, on Linux in `~/.config/futago`.
final class SettingsFile {
  private static final JsonMapper MAPPER =
      JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

  /// A generous limit; a typical file is smaller than 1 KiB.
  private static final int LARGEST_BYTES = 64 * 1024;

  private final Path file;

  SettingsFile(Map<String, String> environment, Path home) {
    this.file = new Folders(environment, home).settings().resolve("window.json");
  }

  static SettingsFile of(WindowContext context) {
    return new SettingsFile(context.environment(), context.home());
  }

  /// Reads the settings, or returns the defaults if the file is missing or invalid.
  Settings read() {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(LARGEST_BYTES + 1);
      if (bytes.length > LARGEST_BYTES) {
        return Settings.none();
      }
      // The literal null is valid JSON.
      Settings kept = MAPPER.readValue(bytes, Settings.class);
      return kept == null ? Settings.none() : kept.sanitized();
    } catch (IOException | JacksonException notThere) {
      return Settings.none();
    }
  }

  /// Saves the settings, ignoring I/O errors.
  void write(Settings settings) {
    try {
      Directories.create(file.getParent());
      PrivateFiles.replace(file, MAPPER.writeValueAsString(settings), false);
    } catch (IOException readOnlyHome) {
      // Losing the settings is harmless, and an error dialog would only annoy the user.
    }
  }
}
