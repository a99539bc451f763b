package futago.app;

import futago.local.OperatingSystem;
import java.io.IOException;

/// Standard input as a terminal. Java offers this only if standard output is a terminal too.
interface TerminalInput {
  static TerminalInput ofThisSystem() {
    return OperatingSystem.CURRENT == OperatingSystem.WINDOWS
        ? new WindowsInput()
        : new PosixInput();
  }

  boolean isTerminal();

  /// Sets whether the terminal shows what is typed.
  void echo(boolean enabled) throws IOException;

  /// Returns the file that writes to the terminal, regardless of any redirection.
  String outputDevice();
}
