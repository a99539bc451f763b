package futago.remote.ssh;

import futago.remote.OutputListener;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/// Drains a command's standard output or standard error, because an unread stream would block the
/// command. Output before the start marker is kept only if the command never starts.
final class OutputPump implements Runnable {
  private static final int MAX_BYTES = 1024 * 1024;

  private final InputStream stream;
  private final OutputListener.Stream which;
  private final Shared shared;
  private final Optional<OutputStream> raw;
  private TailBuffer tail = new TailBuffer(MAX_BYTES);
  private LineSplitter lines;
  private int matched;
  private volatile IOException failure;

  /// The state shared by the two pumps of a command.
  static final class Shared {
    private final OutputListener listener;
    private final byte[] startMarker;
    private final AtomicReference<String> lastLine = new AtomicReference<>("");
    private final AtomicLong lastSeen = new AtomicLong(System.nanoTime());
    private final AtomicInteger busy = new AtomicInteger();
    private volatile boolean begun;
    private RuntimeException listenerFailure;

    /// @param startMarker the start marker: the line that is printed on both streams before the
    ///   command starts. The matcher requires that its first byte does not occur in it again
    Shared(OutputListener listener, byte[] startMarker) {
      this.listener = listener;
      this.startMarker = startMarker;
    }

    /// Whether the start marker has been seen.
    boolean begun() {
      return begun;
    }

    private void begin() {
      if (!begun) {
        begun = true;
        lastLine.set("");
      }
    }

    /// The last nonblank line of either stream.
    String lastLine() {
      return lastLine.get();
    }

    /// Whether there has been no output for the given time, and all earlier output has been
    /// delivered.
    boolean quietFor(Duration time) {
      return busy.get() == 0 && System.nanoTime() - lastSeen.get() > time.toNanos();
    }

    /// The exception that the listener threw, or null.
    synchronized RuntimeException listenerFailure() {
      return listenerFailure;
    }

    /// Handles a line before the start marker. It is reported only if the command never starts.
    private void onLineBeforeStart(String line) {
      if (!begun) {
        recordLastLine(line);
      }
    }

    private void recordLastLine(String line) {
      if (!line.isBlank()) {
        lastLine.set(line);
      }
    }

    /// Synchronized, so that listeners do not need to be thread-safe.
    private synchronized void deliver(OutputListener.Stream which, String line) {
      recordLastLine(line);
      if (listenerFailure == null) {
        try {
          listener.line(which, line);
        } catch (RuntimeException e) {
          listenerFailure = e;
        }
      }
    }
  }

  OutputPump(InputStream stream, OutputListener.Stream which, Shared shared) {
    this.stream = stream;
    this.which = which;
    this.shared = shared;
    this.raw = shared.listener.rawOutput().filter(_ -> which == OutputListener.Stream.OUT);
    this.lines = new LineSplitter(shared::onLineBeforeStart);
  }

  @Override
  public void run() {
    byte[] buffer = new byte[32 * 1024];
    try {
      for (int count = stream.read(buffer); count >= 0; count = stream.read(buffer)) {
        shared.busy.incrementAndGet();
        take(buffer, count);
        shared.lastSeen.set(System.nanoTime());
        shared.busy.decrementAndGet();
      }
    } catch (IOException e) {
      failure = e;
    }
    lines.finish();
  }

  private void take(byte[] bytes, int count) throws IOException {
    int from = 0;
    while (from < count && matched < shared.startMarker.length) {
      byte next = bytes[from++];
      matched =
          next == shared.startMarker[matched] ? matched + 1 : next == shared.startMarker[0] ? 1 : 0;
      if (matched == shared.startMarker.length) {
        tail = new TailBuffer(MAX_BYTES);
        lines = new LineSplitter(line -> shared.deliver(which, line));
        shared.begin();
        take(Arrays.copyOfRange(bytes, from, count), count - from);
        return;
      }
    }
    if (raw.isPresent() && matched == shared.startMarker.length) {
      raw.get().write(bytes, 0, count);
    } else {
      tail.append(bytes, count);
      lines.accept(bytes, count);
    }
  }

  /// The error in reading the stream or in writing the raw output, if there was one.
  Optional<IOException> failure() {
    return Optional.ofNullable(failure);
  }

  /// Returns the tail of the output. Call it only after {@link #run} has returned.
  ///
  /// @throws IOException if reading the stream failed
  String text() throws IOException {
    if (failure != null) {
      throw failure;
    }
    return tail.text();
  }
}
