package futago.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/// Creates files and directories that only the user can read. Without POSIX permissions, as on
/// Windows, a file inherits the protection of its directory, and a user's profile directory is
/// private.
public final class PrivateFiles {
  private PrivateFiles() {}

  /// Creates a directory and its parents if they do not exist.
  public static void createDirectories(Path folder) throws IOException {
    Directories.create(folder, permissions(folder, "rwx------"));
  }

  /// Creates an empty file.
  ///
  /// @throws java.nio.file.FileAlreadyExistsException if the file exists
  public static void create(Path file) throws IOException {
    Files.createFile(file, permissions(file, "rw-------"));
  }

  /// Creates a file with this text, or leaves none behind.
  ///
  /// @throws java.nio.file.FileAlreadyExistsException if the file exists
  public static void writeNew(Path file, String text) throws IOException {
    create(file);
    try {
      Files.writeString(file, text);
    } catch (IOException e) {
      Files.deleteIfExists(file);
      throw e;
    }
  }

  /// Makes an existing file readable and writable only by the user.
  public static void restrict(Path file) throws IOException {
    if (supportsPosix(file)) {
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }
  }

  /// Writes or replaces a file atomically.
  ///
  /// @param script whether to make the file executable
  public static void replace(Path file, String text, boolean script) throws IOException {
    Path fresh = Files.createTempFile(file.toAbsolutePath().getParent(), ".futago", ".new");
    try {
      Files.writeString(fresh, text);
      if (script && supportsPosix(fresh)) {
        Files.setPosixFilePermissions(fresh, PosixFilePermissions.fromString("rwx------"));
      }
      Files.move(fresh, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(fresh);
    }
  }

  private static FileAttribute<?>[] permissions(Path path, String mode) {
    return supportsPosix(path)
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode))
        }
        : new FileAttribute<?>[0];
  }

  private static boolean supportsPosix(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix");
  }
}
