package futago.remote.ssh;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.ByteChannel;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

/// Opens a named pipe of Windows. Unlike a socket it has no queue: from one client's coming until
/// its server listens again, all others are refused as "busy".
final class NamedPipe {
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final Duration PAUSE = Duration.ofMillis(10);

  /// One try.
  interface Opening<T> {
    T open() throws IOException;
  }

  private NamedPipe() {}

  /// Waits while it is busy, but not for one that is missing or somebody else's.
  static ByteChannel open(Path pipe) throws IOException {
    return whenFree(
        () -> FileChannel.open(pipe, StandardOpenOption.READ, StandardOpenOption.WRITE), PATIENCE);
  }

  static <T> T whenFree(Opening<T> pipe, Duration patience) throws IOException {
    long begun = System.nanoTime();
    while (true) {
      try {
        return pipe.open();
      } catch (NoSuchFileException | AccessDeniedException lasting) {
        throw lasting;
      } catch (FileSystemException busy) {
        // It has no class of its own, and its words are in the language of that Windows.
        if (System.nanoTime() - begun >= patience.toNanos()) {
          throw busy;
        }
      }
      try {
        Thread.sleep(PAUSE);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("interrupted while the pipe was busy");
      }
    }
  }
}
