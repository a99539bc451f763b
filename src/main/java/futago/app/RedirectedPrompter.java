package futago.app;

import futago.cli.context.Prompter;
import futago.command.Secret;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/// Prompts on the terminal while standard output is redirected. Questions go directly to the
/// terminal, so that they are visible and stay out of logs and JSON.
///
/// @param charset the terminal's charset
record RedirectedPrompter(TerminalInput terminal, Charset charset, UnseenOutput unseen)
    implements Prompter {
  /// Lets a program such as `tee` print the preceding output before the question appears.
  private static final Duration PIPE_DELAY = Duration.ofMillis(150);

  /// More than any terminal accepts in one line.
  private static final int MAX_LINE_BYTES = 65_536;

  @Override
  public synchronized Optional<String> line(String question) {
    return ask(question).map(String::new);
  }

  @Override
  public synchronized Optional<Secret> secret(String question) {
    // Ctrl-C ends the process without running the finally block.
    var restore = new Thread(() -> echo(true));
    Runtime.getRuntime().addShutdownHook(restore);
    try {
      echo(false);
      return ask(question).map(ConsolePrompter::secret);
    } finally {
      echo(true);
      Runtime.getRuntime().removeShutdownHook(restore);
      show(System.lineSeparator());
    }
  }

  private Optional<char[]> ask(String question) {
    LockSupport.parkNanos(PIPE_DELAY.toNanos());
    unseen.take().forEach(line -> show(line + System.lineSeparator()));
    show(question);
    return readLine();
  }

  private void echo(boolean enabled) {
    try {
      terminal.echo(enabled);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void show(String text) {
    try (PrintStream device =
        Futago.stream(new FileOutputStream(terminal.outputDevice()), charset)) {
      device.print(text);
    } catch (FileNotFoundException noControllingTerminal) {
      // This happens under "su -c" and setsid.
      PrintStream error = Futago.stream(System.err, charset);
      error.print(text);
      error.flush();
    }
  }

  /// Returns empty at end of input. The buffers are wiped, because the line might be a password.
  private Optional<char[]> readLine() {
    ByteBuffer bytes = ByteBuffer.allocate(MAX_LINE_BYTES);
    try {
      for (int next = System.in.read(); next != '\n'; next = System.in.read()) {
        if (next < 0 || !bytes.hasRemaining()) {
          return Optional.empty();
        }
        if (next != '\r') {
          bytes.put((byte) next);
        }
      }
      CharBuffer decoded = charset.decode(bytes.flip());
      char[] line = new char[decoded.remaining()];
      decoded.get(line).clear().put(new char[line.length]);
      return Optional.of(line);
    } catch (IOException terminalClosed) {
      return Optional.empty();
    } finally {
      Arrays.fill(bytes.array(), (byte) 0);
    }
  }
}
