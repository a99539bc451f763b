package futago.operation.importing.source;

import futago.operation.PlanningException;
import futago.text.AsciiNormalizer;
import futago.text.Message;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/// Where databases are imported from.
public sealed interface ImportSource permits ServerUri, DumpFile {
  /// Returns a name for messages and for the record on the nodes. It contains no secret.
  String label();

  /// Reads a libpq URI or the path of a file.
  ///
  /// @param home the directory that `~` expands to
  /// @throws PlanningException if it is neither
  static ImportSource parse(String typed, Path home) throws PlanningException {
    String text = typed.strip().replaceFirst("(?s)^([\"'])(.*)\\1$", "$2");
    if (AsciiNormalizer.text(text).matches("(?is)[a-z][a-z0-9+:]+://.*")) {
      return ServerUri.parse(text, home);
    }
    // The text is not repeated, because it might contain a password.
    if (text.isEmpty()
        || text.matches("(?s)(.*\\s)?(host|dbname|password)\\s*=.*|[^/\\\\]*:[^/\\\\]*@.*")) {
      throw PlanningException.invalidInput(Message.of("import.source.form"));
    }
    try {
      Path path = expand(text, home);
      if (Files.exists(path)) {
        return new DumpFile(path.toAbsolutePath().normalize());
      }
    } catch (InvalidPathException _) {
      // No file can have this name.
    }
    throw PlanningException.invalidInput(Message.of("import.source.no-file", text));
  }

  /// Returns a path, with `~` expanded.
  static Path expand(String path, Path home) {
    return path.startsWith("~/") ? home.resolve(path.substring(2)) : Path.of(path);
  }
}
