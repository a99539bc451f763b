package futago.practice.lab;

import futago.local.Directories;
import futago.text.Message;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.StandardOpenOption;

/// Prevents two Futago processes from changing a lab at the same time. The OS releases the lock
/// when the process exits, even after a crash.
final class LabLock implements AutoCloseable {
  private final FileChannel channel;

  private LabLock(FileChannel channel) {
    this.channel = channel;
  }

  /// Acquires the lock without waiting.
  ///
  /// @throws LabException if the lock is already held
  static LabLock acquire(LabFiles files) throws LabException, IOException {
    Directories.create(files.lock().getParent());
    FileChannel channel =
        FileChannel.open(files.lock(), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (!tryAcquire(channel)) {
      channel.close();
      throw new LabException(
          Message.of("lab.busy", files.directory().getFileName().toString()),
          Message.of("lab.busy.cure"));
    }
    return new LabLock(channel);
  }

  private static boolean tryAcquire(FileChannel channel) throws IOException {
    try {
      FileLock lock = channel.tryLock();
      return lock != null;
    } catch (OverlappingFileLockException e) {
      return false;
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
