package futago.engine;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongConsumer;

/// A command's output on its way into a new file. It has a temporary name until it is complete and
/// on the disk.
final class OutputFile extends OutputStream {
  private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(1);

  /// The pause between reports grows to this fraction of the time so far, so that a long download
  /// does not flood the journal.
  private static final int PAUSE_DIVISOR = 20;

  private final Path file;
  private final Path partial;
  private final FileChannel channel;
  private final LongConsumer progress;
  private final long start = System.nanoTime();
  private long nextReport = SHORTEST_PAUSE.toNanos();
  private volatile Optional<IOException> failure = Optional.empty();

  /// @param progress receives the number of bytes so far
  OutputFile(Path file, LongConsumer progress) throws IOException {
    this.file = file;
    this.progress = progress;
    this.partial = Files.createTempFile(file.toAbsolutePath().getParent(), "futago-", ".partial");
    this.channel = FileChannel.open(partial, StandardOpenOption.WRITE);
  }

  @Override
  public void write(int value) throws IOException {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    try {
      Channels.newOutputStream(channel).write(bytes, offset, length);
    } catch (IOException e) {
      failure = Optional.of(e);
      throw e;
    }
    long elapsed = System.nanoTime() - start;
    if (elapsed >= nextReport) {
      nextReport = elapsed + Math.max(SHORTEST_PAUSE.toNanos(), elapsed / PAUSE_DIVISOR);
      progress.accept(channel.position());
    }
  }

  /// Repeats the error of a failed write, which the connection reports as its own.
  void requireWritten() throws IOException {
    if (failure.isPresent()) {
      throw failure.get();
    }
  }

  /// Gives the file its name, unless another file has taken it.
  void keep() throws IOException {
    channel.force(true);
    channel.close();
    Files.move(partial, file);
  }

  @Override
  public void close() throws IOException {
    channel.close();
    Files.deleteIfExists(partial);
  }
}
