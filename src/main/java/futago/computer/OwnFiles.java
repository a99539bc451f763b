package futago.computer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/// Makes files and folders that nobody but the user may read. Where a file has no permissions of
/// its own, as on Windows, it is as safe as the folder it is in: that of a user is for the user
/// alone.
public final class OwnFiles {
  private OwnFiles() {}

  /// Makes a folder, and those above it, unless it is there.
  public static void makeFolder(Path folder) throws IOException {
    Files.createDirectories(folder, rights(folder, "rwx------"));
  }

  /// Makes an empty file.
  ///
  /// @throws java.nio.file.FileAlreadyExistsException if there is one
  public static void make(Path file) throws IOException {
    Files.createFile(file, rights(file, "rw-------"));
  }

  /// Makes an existing file readable and writable only by the user.
  public static void restrict(Path file) throws IOException {
    if (hasRights(file)) {
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }
  }

  /// Writes a file, whole or not at all, in the place of what is there.
  ///
  /// @param script whether it can be run
  public static void replace(Path file, String text, boolean script) throws IOException {
    Path fresh = Files.createTempFile(file.toAbsolutePath().getParent(), ".futago", ".new");
    try {
      Files.writeString(fresh, text);
      if (script && hasRights(fresh)) {
        Files.setPosixFilePermissions(fresh, PosixFilePermissions.fromString("rwx------"));
      }
      Files.move(fresh, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(fresh);
    }
  }

  private static FileAttribute<?>[] rights(Path path, String rights) {
    return hasRights(path)
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(rights))
        }
        : new FileAttribute<?>[0];
  }

  private static boolean hasRights(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix");
  }
}
