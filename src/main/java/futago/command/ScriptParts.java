package futago.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/// The shell functions that {@link FileScripts} uses, loaded from `installer-resources/command`.
final class ScriptParts {
  private static final String KEEP =
      read("keep.sh").replace("SECRET_FILES", String.join(" | ", FileScripts.SECRETS));

  /// Defines `futago_edited`, which prints the edited text without changing the file.
  static final String EDIT_PREVIEW = read("edited.sh");

  /// Defines `futago_write`.
  static final String WRITE = KEEP + read("write.sh");

  /// Defines `futago_edit`.
  static final String EDIT = KEEP + EDIT_PREVIEW + read("edit.sh");

  /// Defines `futago_restore` and `futago_unblock`.
  static final String RESTORE = EDIT + read("restore.sh");

  /// Defines `futago_write_text`, for [FileBatch].
  static final String WRITE_TEXT = WRITE + read("write-text.sh");

  /// Defines the `futago_ask` of {@link ProbeScript#run}.
  static final String ASK = read("ask-in-subshell.sh");

  /// Defines the `futago_ask` of {@link ProbeScript#truncating}.
  static final String ASK_TRUNCATING = read("ask.sh");

  /// Defines the `futago_ask` of {@link ProbeScript#lean}.
  static final String ASK_LEAN = read("ask-lean.sh");

  private ScriptParts() {}

  private static String read(String name) {
    try (var stream = ScriptParts.class.getResourceAsStream("/command/" + name)) {
      if (stream == null) {
        throw new IllegalStateException("not on the class path: command/" + name);
      }
      return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
