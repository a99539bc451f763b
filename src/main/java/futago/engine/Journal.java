package futago.engine;

import futago.local.Folders;
import futago.local.PrivateFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/// Writes the events of a run to a file as JSON Lines. Each event is flushed, so that a crash does
/// not lose earlier events. If an action prints many lines, only the first and last ones are kept.
/// Read the file with {@link JournalReader}.
public final class Journal implements EventListener, AutoCloseable {
  /// The number of lines kept at each end of an action's output.
  static final int KEPT_LINES = 500;

  private static final DateTimeFormatter NAME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);

  /// The line count and the buffered tail of one action's output.
  private static final class ActionOutput {
    private final Deque<RunEvent.OutputLine> tail = new ArrayDeque<>();
    private long lines;
  }

  private final Path file;
  private final OutputStream out;
  private final Map<String, ActionOutput> outputs = new HashMap<>();

  private Journal(Path file, OutputStream out) {
    this.file = file;
    this.out = out;
  }

  /// Creates a new journal that only its owner can read.
  ///
  /// @param state Futago's state directory, such as `~/.local/state/futago`; created if missing
  /// @param now the timestamp for the file name
  /// @throws IOException if the file cannot be created
  public static Journal begin(Path state, String cluster, Instant now) throws IOException {
    Path directory = Folders.ofCluster(state, cluster);
    PrivateFiles.createDirectories(directory);
    for (int attempt = 0; ; attempt++) {
      // Two runs for the same cluster can start in the same millisecond.
      Path file = directory.resolve(NAME.format(now.plusMillis(attempt)) + JournalReader.SUFFIX);
      try {
        PrivateFiles.create(file);
        return new Journal(file, Files.newOutputStream(file, StandardOpenOption.APPEND));
      } catch (FileAlreadyExistsException e) {
        if (attempt == 1000) {
          throw e;
        }
      }
    }
  }

  public Path file() {
    return file;
  }

  /// Appends the event to the journal.
  ///
  /// @throws UncheckedIOException if the file cannot be written
  @Override
  public void onEvent(RunEvent event) {
    switch (event) {
      case RunEvent.OutputLine line -> {
        output(line);
        return;
      }
      case RunEvent.ActionStarted started -> flushOutput(started.node());
      case RunEvent.ActionFinished finished -> flushOutput(finished.node());
      case RunEvent.Failed failed -> flushOutput(failed.failure().node());
      case RunEvent.RunFinished _ -> flushOutputs();
      case RunEvent.RunStarted _,
          RunEvent.Started _,
          RunEvent.Checked _,
          RunEvent.OutputOmitted _,
          RunEvent.Progressed _,
          RunEvent.Delayed _,
          RunEvent.Noticed _,
          RunEvent.Verified _,
          RunEvent.Inspected _,
          RunEvent.Finished _ -> {}
    }
    write(event);
  }

  /// Writes any buffered output and closes the file.
  @Override
  public void close() {
    try (out) {
      flushOutputs();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void output(RunEvent.OutputLine line) {
    ActionOutput buffered = outputs.computeIfAbsent(line.node(), _ -> new ActionOutput());
    buffered.lines++;
    if (buffered.lines <= KEPT_LINES) {
      write(line);
      return;
    }
    if (buffered.tail.size() == KEPT_LINES) {
      buffered.tail.removeFirst();
    }
    buffered.tail.addLast(line);
  }

  private void flushOutputs() {
    for (String node : outputs.keySet().toArray(String[]::new)) {
      flushOutput(node);
    }
  }

  private void flushOutput(String node) {
    ActionOutput buffered = outputs.remove(node);
    if (buffered == null || buffered.tail.isEmpty()) {
      return;
    }
    long omitted = buffered.lines - KEPT_LINES - buffered.tail.size();
    if (omitted > 0) {
      RunEvent.OutputLine next = buffered.tail.getFirst();
      write(new RunEvent.OutputOmitted(next.at(), next.step(), node, omitted));
    }
    buffered.tail.forEach(this::write);
  }

  private void write(RunEvent event) {
    try {
      out.write((EventJson.write(event) + "\n").getBytes(StandardCharsets.UTF_8));
      out.flush();
    } catch (IOException e) {
      throw new UncheckedIOException("the journal " + file + " cannot be written", e);
    }
  }
}
