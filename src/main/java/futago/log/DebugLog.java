package futago.log;

import futago.command.Secret;
import futago.text.Message;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The debug log of this process. Recent diagnostics stay in memory, and reach the file only with
/// an internal error or a failed connection. In verbose mode (`--debug`) every entry is written
/// immediately. Every {@link Secret} that is created while the log is open is masked.
///
/// The static methods write to the log that is open, from any thread, and never throw.
public final class DebugLog implements AutoCloseable {
  private static final int RECENT_ENTRIES = 200;

  private static volatile Optional<DebugLog> current = Optional.empty();

  private final Supplier<Path> directory;
  private final Supplier<String> program;
  private final PrintStream fallback;
  private final Redactor redactor = new Redactor();
  private final Deque<LogEntry> recent = new ArrayDeque<>();
  private volatile boolean verbose;
  private Optional<LogFile> file = Optional.empty();
  private Optional<Path> connectionFailures = Optional.empty();
  private boolean closed;

  private DebugLog(Supplier<Path> directory, Supplier<String> program, PrintStream fallback) {
    this.directory = directory;
    this.program = program;
    this.fallback = fallback;
  }

  /// Opens the log without touching the file system. Call it before any secret is read.
  ///
  /// @param program the version and the command, for the header
  /// @param fallback receives a stack trace that cannot be written to the file
  public static DebugLog open(
      Supplier<Path> directory, Supplier<String> program, PrintStream fallback) {
    var log = new DebugLog(directory, program, fallback);
    Secret.reportTo(log.redactor::add);
    current = Optional.of(log);
    return log;
  }

  /// Turns on verbose mode.
  ///
  /// @return the path of the log, or why it cannot be written, for the user
  public synchronized Message beVerbose() {
    try {
      LogFile opened = file();
      opened.append(LogEntry.now("Debug logging is on", List.of()).format(redactor));
      verbose = true;
      return Message.of("log.path", opened.path().toString());
    } catch (IOException e) {
      return Message.of("log.unwritable", abandonFile(e));
    }
  }

  /// Whether `--debug` asked for details.
  public static boolean isVerbose() {
    return current.filter(log -> log.verbose).isPresent();
  }

  /// Records a diagnostic that might explain a later failure. Never pass a remote command's input
  /// or output: they can contain secrets that Futago has not parsed yet, and therefore cannot mask.
  public static void note(String message) {
    current.ifPresent(log -> log.add(LogEntry.now(message, List.of())));
  }

  /// Writes a failed connection to the file, after the recent diagnostics.
  public static void connectionFailed(String message, Throwable failure) {
    current.ifPresent(log -> log.writeConnectionFailure(message, failure));
  }

  /// The file that this process has written a failed connection to, if any.
  public synchronized Optional<Path> connectionFailures() {
    return connectionFailures;
  }

  /// Writes the stack trace of a bug to the file, after the recent diagnostics.
  ///
  /// @return the error and the location of the trace, for the user
  public static Message internalError(Throwable error) {
    return current
        .map(log -> log.writeInternalError(error))
        // An exception's message cannot be masked without an open log.
        .orElseGet(() -> Message.of("log.internal-error.unlogged", error.getClass().getName()));
  }

  private synchronized void add(LogEntry entry) {
    if (recent.size() == RECENT_ENTRIES) {
      recent.removeFirst();
    }
    recent.add(entry);
    if (verbose) {
      try {
        file().append(takeRecent());
      } catch (IOException e) {
        abandonFile(e);
      }
    }
  }

  private synchronized void writeConnectionFailure(String message, Throwable failure) {
    List<String> causes =
        LogEntry.stackTrace(failure).stream().filter(line -> !line.startsWith("\t")).toList();
    try {
      LogFile opened = file();
      opened.appendToCurrent(takeRecent() + LogEntry.now(message, causes).format(redactor));
      connectionFailures = Optional.of(opened.path());
    } catch (IOException e) {
      abandonFile(e);
    }
  }

  private synchronized Message writeInternalError(Throwable error) {
    String summary = redactor.line(error.toString());
    String trace = LogEntry.now("Internal error", LogEntry.stackTrace(error)).format(redactor);
    try {
      LogFile opened = file();
      opened.appendToCurrent(takeRecent() + trace);
      return Message.of("log.internal-error", summary, opened.path().toString());
    } catch (IOException e) {
      fallback.print(header() + trace);
      fallback.flush();
      return Message.of("log.internal-error.unsaved", summary, abandonFile(e));
    }
  }

  private String takeRecent() {
    var text = new StringBuilder();
    while (!recent.isEmpty()) {
      text.append(recent.removeFirst().format(redactor));
    }
    return text.toString();
  }

  private LogFile file() throws IOException {
    if (closed) {
      throw new IOException("the log is closed");
    }
    if (file.isEmpty()) {
      try {
        file = Optional.of(LogFile.open(directory.get(), header()));
      } catch (InvalidPathException | UnsupportedOperationException e) {
        throw new IOException(e.getMessage(), e);
      }
    }
    return file.orElseThrow();
  }

  private String header() {
    return "=== %s; %s %s %s; Java %s (%s); pid %s\n"
        .formatted(
            program.get(),
            System.getProperty("os.name"),
            System.getProperty("os.version"),
            System.getProperty("os.arch"),
            Runtime.version(),
            System.getProperty("java.vendor"),
            ProcessHandle.current().pid());
  }

  /// Stops verbose logging. The next failure tries to open the file again.
  ///
  /// @return the reason, for the user
  private String abandonFile(IOException cause) {
    verbose = false;
    closeFile();
    return redactor.line(cause.toString());
  }

  private void closeFile() {
    try {
      if (file.isPresent()) {
        file.get().close();
      }
    } catch (IOException _) {
      // Every entry is flushed when it is written, so nothing is lost.
    }
    file = Optional.empty();
  }

  @Override
  public synchronized void close() {
    if (current.equals(Optional.of(this))) {
      current = Optional.empty();
      Secret.reportTo(_ -> {});
    }
    closed = true;
    closeFile();
  }
}
