package futago.report;

import futago.local.Directories;
import futago.local.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/// Writes a report file atomically. Only the owner can read it, because it reveals details of both
/// hosts.
public final class ReportFile {
  /// The marker in the first lines of every report. A file that has it may be overwritten.
  public static final String MARK = "Made by Futago: report";

  private static final int FIRST_BYTES = 200;

  private ReportFile() {}

  /// Writes the report.
  ///
  /// @param force whether to overwrite a file that is not a Futago report
  /// @throws FileAlreadyExistsException if the path exists and may not be overwritten
  /// @throws IOException if the file cannot be written
  public static void write(Path file, String text, boolean force) throws IOException {
    requireReplaceable(file, force);
    Directories.create(file.toAbsolutePath().getParent());
    PrivateFiles.replace(file, text, false);
  }

  /// Requires that the path does not exist or may be overwritten.
  ///
  /// @param force whether to allow a file that is not a Futago report; a directory is never allowed
  /// @throws FileAlreadyExistsException if the path exists and may not be overwritten
  public static void requireReplaceable(Path file, boolean force) throws IOException {
    if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    boolean plain = Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS);
    if (!plain || !(force || isReport(file))) {
      throw new FileAlreadyExistsException(file.toString());
    }
  }

  private static boolean isReport(Path file) throws IOException {
    try (var in = Files.newInputStream(file)) {
      return new String(in.readNBytes(FIRST_BYTES), StandardCharsets.UTF_8).contains(MARK);
    }
  }
}
