package futago.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;

/// Creates directories. If a file is in the way, Java reports only that something already exists,
/// or names a path below that file.
public final class Directories {
  private Directories() {}

  /// Creates a directory and its parents if they do not exist.
  ///
  /// @throws NotDirectoryException with the path of the file that is in the way
  public static void create(Path directory, FileAttribute<?>... attributes) throws IOException {
    try {
      Files.createDirectories(directory, attributes);
    } catch (IOException e) {
      for (Path path = directory; path != null; path = path.getParent()) {
        if (Files.exists(path, LinkOption.NOFOLLOW_LINKS) && !Files.isDirectory(path)) {
          throw new NotDirectoryException(path.toString());
        }
      }
      throw e;
    }
  }
}
