package futago.app;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.util.List;
import java.util.OptionalInt;

/// Standard input on Windows, through the console API.
@SuppressWarnings("restricted") // native access is given on the command line
final class WindowsInput implements TerminalInput {
  private static final int STD_INPUT_HANDLE = -10;
  private static final int ENABLE_ECHO_INPUT = 4;

  @Override
  public boolean isTerminal() {
    try {
      return mode().isPresent();
    } catch (IOException unknown) {
      // If in doubt, prompt: without a terminal, operations need no confirmation.
      return true;
    }
  }

  @Override
  public void echo(boolean enabled) throws IOException {
    int mode = mode().orElseThrow(() -> new IOException("GetConsoleMode failed"));
    int wanted = enabled ? mode | ENABLE_ECHO_INPUT : mode & ~ENABLE_ECHO_INPUT;
    var signature =
        FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_INT);
    if ((int) call("SetConsoleMode", signature, List.of(handle(), wanted)) == 0) {
      throw new IOException("SetConsoleMode failed");
    }
  }

  @Override
  public String outputDevice() {
    return "CON";
  }

  /// Returns the console's input mode; empty if standard input is not a console.
  private static OptionalInt mode() throws IOException {
    var signature =
        FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.ADDRESS);
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment mode = arena.allocate(ValueLayout.JAVA_INT);
      return (int) call("GetConsoleMode", signature, List.of(handle(), mode)) == 0
          ? OptionalInt.empty()
          : OptionalInt.of(mode.get(ValueLayout.JAVA_INT, 0));
    }
  }

  private static Object handle() throws IOException {
    return call(
        "GetStdHandle",
        FunctionDescriptor.of(ValueLayout.ADDRESS, ValueLayout.JAVA_INT),
        List.of(STD_INPUT_HANDLE));
  }

  private static Object call(String function, FunctionDescriptor signature, List<?> arguments)
      throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment address = SymbolLookup.libraryLookup("kernel32", arena).findOrThrow(function);
      return Linker.nativeLinker()
          .downcallHandle(address, signature)
          .invokeWithArguments(arguments);
    } catch (Throwable failure) {
      throw new IOException(function + " failed", failure);
    }
  }
}
