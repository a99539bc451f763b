package futago.app;

import futago.cli.FutagoCommand;
import futago.cli.context.CliContext;
import futago.cli.context.Prompter;
import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Optional;

/// The entry point of the application.
public final class Futago {
  private Futago() {}

  /// Runs a command line and exits with its status.
  public static void main(String[] arguments) {
    CarrierThreads.provideEnough();
    int status = run(arguments);
    // Exit explicitly, because some libraries leave non-daemon threads running.
    System.exit(status);
  }

  static int run(String... arguments) {
    return FutagoCommand.run(context(), arguments);
  }

  static CliContext context() {
    // Present only if both standard input and standard output are a terminal.
    Optional<Console> console = Optional.ofNullable(System.console()).filter(Console::isTerminal);
    Optional<Prompter> prompter = console.map(ConsolePrompter::new);
    PrintStream out = stream(new FileOutputStream(FileDescriptor.out), charset("stdout"));
    PrintStream err = stream(new FileOutputStream(FileDescriptor.err), charset("stdout"));
    TerminalInput input = TerminalInput.ofThisSystem();
    if (console.isEmpty() && input.isTerminal()) {
      var unseen = new UnseenOutput();
      out = unseen.recording(out, 1);
      err = unseen.recording(err, 2);
      prompter = Optional.of(new RedirectedPrompter(input, charset("stdin"), unseen));
    }
    var connector = new LazySsh();
    return new CliContext(
        System.in,
        out,
        err,
        System.getenv(),
        prompter,
        console.map(_ -> new TerminalScreen()),
        language(),
        Clock.system(ZoneId.systemDefault()),
        Path.of(System.getProperty("user.home")),
        connector,
        new Signals(),
        new LocalPrograms(),
        new Desktop(System.getenv(), connector));
  }

  /// Returns a stream without automatic flushing, because a plan has thousands of lines. Code that
  /// prints progress must flush.
  static PrintStream stream(OutputStream out, Charset charset) {
    return new PrintStream(
        charset.equals(StandardCharsets.UTF_8) ? out : new TranscodingOutputStream(out, charset),
        false,
        StandardCharsets.UTF_8);
  }

  /// Returns the charset of a stream. Without a locale, Java assumes ASCII and would print question
  /// marks, so use UTF-8, which every current terminal supports.
  private static Charset charset(String stream) {
    Charset reported =
        Charset.forName(System.getProperty(stream + ".encoding", "UTF-8"), StandardCharsets.UTF_8);
    return reported.equals(StandardCharsets.US_ASCII) ? StandardCharsets.UTF_8 : reported;
  }

  /// Determines the language from the environment variables, because Java falls back to English if
  /// the requested locale is not installed.
  private static Locale language() {
    if (!charset("stdout").newEncoder().canEncode('語')) {
      return Locale.ENGLISH;
    }
    for (String variable : new String[] {"LC_ALL", "LC_MESSAGES", "LANG"}) {
      String value = System.getenv(variable);
      if (value != null && !value.isEmpty()) {
        return value.startsWith("ja") ? Locale.JAPANESE : Locale.ENGLISH;
      }
    }
    return Locale.getDefault();
  }
}
