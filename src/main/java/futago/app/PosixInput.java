package futago.app;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.concurrent.TimeUnit;

/// Standard input on Linux and macOS. A shell starts faster than Java links a native call.
final class PosixInput implements TerminalInput {
  private static final int TIMEOUT_SECONDS = 30;

  /// A background job inherits the terminal, but would be stopped as soon as it read from it.
  private static final String CAN_READ_TERMINAL =
      """
      test -t 0 || exit
      set -- $(ps -o pgid= -o tpgid= -p $$ 2>/dev/null)
      [ $# != 2 ] || [ "$2" -le 0 ] || [ "$1" = "$2" ]
      """;

  @Override
  public boolean isTerminal() {
    try {
      return succeeds(CAN_READ_TERMINAL);
    } catch (IOException unknown) {
      // If in doubt, prompt: without a terminal, operations need no confirmation.
      return true;
    }
  }

  @Override
  public void echo(boolean enabled) throws IOException {
    String command = enabled ? "stty echo" : "stty -echo";
    if (!succeeds(command)) {
      throw new IOException(command + " failed");
    }
  }

  @Override
  public String outputDevice() {
    return "/dev/tty";
  }

  private static boolean succeeds(String command) throws IOException {
    Process shell =
        new ProcessBuilder("/bin/sh", "-c", command)
            .inheritIO()
            .redirectOutput(Redirect.DISCARD)
            .start();
    // An interrupt does not end this wait, so that the echo is always restored.
    shell.onExit().completeOnTimeout(shell, TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    if (shell.isAlive()) {
      shell.destroyForcibly();
      throw new IOException(command + " timed out");
    }
    return shell.exitValue() == 0;
  }
}
