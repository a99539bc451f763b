package futago.app;

import futago.local.OperatingSystem;
import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/// The last lines that were redirected to a file. A prompt repeats them, because they say what the
/// user is asked to confirm.
final class UnseenOutput {
  private static final int MAX_LINES = 40;

  private final Deque<String> lines = new ArrayDeque<>();
  private final ByteArrayOutputStream currentLine = new ByteArrayOutputStream();

  /// Returns a stream that also records its lines, unless they reach the user anyway.
  ///
  /// @param descriptor 1 for standard output, which is not a terminal, or 2 for standard error
  PrintStream recording(PrintStream stream, int descriptor) {
    if (!isHidden(descriptor)) {
      return stream;
    }
    OutputStream recorder =
        new FilterOutputStream(stream) {
          @Override
          public void write(byte[] bytes, int offset, int length) {
            stream.write(bytes, offset, length);
            record(bytes, offset, length);
          }
        };
    return new PrintStream(recorder, false, StandardCharsets.UTF_8);
  }

  /// Returns the lines since the last call.
  synchronized List<String> take() {
    List<String> taken = List.copyOf(lines);
    lines.clear();
    return taken;
  }

  private synchronized void record(byte[] bytes, int offset, int length) {
    for (int index = offset; index < offset + length; index++) {
      currentLine.write(bytes[index]);
      if (bytes[index] == '\n') {
        lines.addLast(currentLine.toString(StandardCharsets.UTF_8).stripTrailing());
        currentLine.reset();
        if (lines.size() > MAX_LINES) {
          lines.removeFirst();
        }
      }
    }
  }

  /// A pipe is assumed to end on the terminal, as with `tee`. Windows has no `/dev/fd` to tell.
  private static boolean isHidden(int descriptor) {
    if (OperatingSystem.CURRENT == OperatingSystem.WINDOWS) {
      return descriptor == 1;
    }
    Path target = Path.of("/dev/fd/" + descriptor);
    try {
      return Files.isRegularFile(target) || Files.isSameFile(target, Path.of("/dev/null"));
    } catch (IOException unknown) {
      return true;
    }
  }
}
