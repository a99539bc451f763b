package futago.text;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.Objects;

/// Explains I/O errors to the user. For the most common ones, Java's message is only the path, and
/// the cause is hidden in the exception's class.
public final class FileErrors {
  private FileErrors() {}

  /// Returns the cause of an error, as a sentence fragment to embed in another message.
  public static Message reason(IOException error) {
    String details = Objects.requireNonNullElse(error.getMessage(), error.getClass().getName());
    return switch (error) {
      case NoSuchFileException _ -> Message.of("file.missing", details);
      case AccessDeniedException _ -> Message.of("file.denied", details);
      case FileAlreadyExistsException _ -> Message.of("file.exists", details);
      case NotDirectoryException _ -> Message.of("file.not-directory", details);
      case CharacterCodingException _ -> Message.of("file.encoding");
      case FileSystemException other when other.getReason() == null ->
          Message.of("file.other", other.toString());
      default -> Message.of("file.other", details);
    };
  }
}
