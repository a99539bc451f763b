package futago.remote.ssh;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import net.schmizz.sshj.connection.channel.direct.Session;

/// Writes a command's standard input and closes it.
///
/// It never writes more than the remote channel window allows, to avoid a deadlock in SSHJ. SSHJ
/// waits for window space while holding a lock. Its only reader thread needs that lock if the
/// command exits without reading all input (on a full disk, for example), so the entire connection
/// would hang.
final class InputFeed implements Runnable {
  private static final int MAX_CHUNK = 32 * 1024;
  private static final int PAUSE_MS = 5;

  private final Session.Command command;
  private final CommandInput input;
  private final BooleanSupplier ready;
  private volatile IOException failure;

  /// @param ready whether the input may be sent yet
  InputFeed(Session.Command command, CommandInput input, BooleanSupplier ready) {
    this.command = command;
    this.input = input;
    this.ready = ready;
  }

  /// The error that cut the input short while the command was still running. EOF is not sent in
  /// that case, because the command would treat the truncated input as complete.
  Optional<IOException> failure() {
    return Optional.ofNullable(failure);
  }

  @Override
  public void run() {
    try {
      send();
    } catch (IOException e) {
      // It is not an error if the command exited without reading all input; its exit status is more
      // informative.
      if (command.isOpen()) {
        failure = e;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      input.wipe();
    }
  }

  private void send() throws IOException, InterruptedException {
    OutputStream out = command.getOutputStream();
    byte[] chunk = new byte[MAX_CHUNK];
    try (InputStream in = input.open()) {
      for (int length = in.read(chunk); length >= 0 && command.isOpen(); length = in.read(chunk)) {
        send(chunk, length, out);
      }
    } finally {
      Arrays.fill(chunk, (byte) 0);
    }
    out.close();
  }

  private void send(byte[] chunk, int length, OutputStream out)
      throws IOException, InterruptedException {
    int sent = 0;
    while (sent < length && command.isOpen()) {
      int count =
          ready.getAsBoolean() ? (int) Math.min(command.getRemoteWinSize(), length - sent) : 0;
      if (count <= 0) {
        Thread.sleep(PAUSE_MS);
        continue;
      }
      out.write(chunk, sent, count);
      out.flush();
      sent += count;
    }
  }
}
