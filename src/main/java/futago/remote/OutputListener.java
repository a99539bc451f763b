package futago.remote;

import java.io.OutputStream;
import java.util.Optional;

/// Receives each line that a remote command prints.
@FunctionalInterface
public interface OutputListener {
  /// Ignores all output.
  OutputListener NONE = (_, _) -> {};

  /// Called for each line of output.
  ///
  /// @param stream the stream that the line was printed on
  /// @param line the line without its terminator; very long lines arrive in chunks
  void line(Stream stream, String line);

  /// Where the standard output goes unchanged, in place of this listener and the command's result.
  default Optional<OutputStream> rawOutput() {
    return Optional.empty();
  }

  /// Returns this listener with a [#rawOutput].
  default OutputListener withRawOutput(OutputStream sink) {
    record Raw(OutputListener lines, Optional<OutputStream> rawOutput) implements OutputListener {
      @Override
      public void line(Stream stream, String line) {
        lines.line(stream, line);
      }
    }
    return new Raw(this, Optional.of(sink));
  }

  /// Standard output or standard error.
  enum Stream {
    OUT,
    ERR
  }
}
