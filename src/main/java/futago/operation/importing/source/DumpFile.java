package futago.operation.importing.source;

import futago.text.FileErrors;
import futago.text.Message;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;

/// A dump on this computer: a file, or the directory of `pg_dump -Fd`.
public record DumpFile(Path path) implements ImportSource {
  @Override
  public String label() {
    return Objects.toString(path.getFileName(), path.toString());
  }

  /// Reads the whole dump to find out what it is.
  ///
  /// @throws UnusableDumpException if it cannot be loaded into any server
  public DumpContents read() throws UnusableDumpException {
    try {
      return new DumpReader(this).read();
    } catch (EOFException _) {
      throw new UnusableDumpException(Message.of("import.file.cut", label()));
    } catch (IOException e) {
      throw new UnusableDumpException(
          Message.of("import.file.unreadable", label(), FileErrors.reason(e)));
    }
  }
}
