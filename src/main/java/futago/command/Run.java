package futago.command;

import futago.text.Message;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// A command to run on a node, always as an argv and never as a shell command line. A shell script
/// is the argv `sh -c TEXT`, created by {@link #script}.
///
/// @param argv the program and its arguments; not empty
/// @param user the account to run as; `root` by default
/// @param input the standard input, or {@link Content#none}
/// @param succeedsWith the exit statuses that count as success, normally only 0
/// @param timeout the timeout after which the command is killed and reported as hung
/// @param attempts the maximum number of tries if a download fails transiently; normally 1
/// @param brief a short equivalent of a long script; empty if the command is readable as is
/// @param output the new file on the control machine that receives the standard output, if any
public record Run(
    List<String> argv,
    String user,
    Content input,
    Set<Integer> succeedsWith,
    Duration timeout,
    int attempts,
    Optional<Brief> brief,
    Optional<Path> output)
    implements Action {
  /// The timeout of work that grows with the data.
  public static final Duration NO_DEADLINE = Duration.ofDays(365);

  private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(5);
  private static final int FETCH_ATTEMPTS = 4;

  public Run {
    if (argv.isEmpty()) {
      throw new IllegalArgumentException("an argv needs at least a program");
    }
    argv = List.copyOf(argv);
    succeedsWith = Set.copyOf(succeedsWith);
  }

  public static Run asRoot(String... argv) {
    return asRoot(List.of(argv));
  }

  public static Run asRoot(List<String> argv) {
    return new Run(
        argv,
        "root",
        Content.none(),
        Set.of(0),
        DEFAULT_TIMEOUT,
        1,
        Optional.empty(),
        Optional.empty());
  }

  public static Run as(String user, String... argv) {
    return asRoot(argv).as(user);
  }

  /// Creates a POSIX shell script that runs as root, with the arguments as its positional
  /// parameters.
  public static Run script(String text, String... arguments) {
    return script(text, List.of(arguments));
  }

  public static Run script(String text, List<String> arguments) {
    var argv = new ArrayList<>(List.of("sh", "-c", text));
    if (!arguments.isEmpty()) {
      argv.add("futago");
      argv.addAll(arguments);
    }
    return asRoot(argv);
  }

  /// Returns a copy that runs as another user.
  public Run as(String otherUser) {
    return new Run(argv, otherUser, input, succeedsWith, timeout, attempts, brief, output);
  }

  public Run withInput(Content content) {
    return new Run(argv, user, content, succeedsWith, timeout, attempts, brief, output);
  }

  /// Returns a copy whose standard output becomes a file, once the command has succeeded.
  public Run writingTo(Path file) {
    return new Run(argv, user, input, succeedsWith, timeout, attempts, brief, Optional.of(file));
  }

  /// Returns a copy with this timeout.
  public Run within(Duration longest) {
    return new Run(argv, user, input, succeedsWith, longest, attempts, brief, output);
  }

  /// Returns a copy that also treats these exit statuses as success.
  public Run alsoSucceedingWith(int... statuses) {
    var all = new HashSet<>(succeedsWith);
    IntStream.of(statuses).forEach(all::add);
    return new Run(argv, user, input, all, timeout, attempts, brief, output);
  }

  /// Returns a copy that is retried a few times if a download fails transiently. The command must
  /// be idempotent.
  public Run withRetries() {
    return new Run(argv, user, input, succeedsWith, timeout, FETCH_ATTEMPTS, brief, output);
  }

  /// Returns a copy with a short equivalent for display.
  ///
  /// @param note one sentence on what the script does in addition to these commands
  /// @param commands the commands that a user would type instead
  public Run withBrief(Message note, String... commands) {
    return new Run(
        argv,
        user,
        input,
        succeedsWith,
        timeout,
        attempts,
        Optional.of(new Brief(List.of(commands), note)),
        output);
  }

  /// Whether this is a shell script created by {@link #script}.
  public boolean isScript() {
    return argv.size() >= 3 && argv.get(0).equals("sh") && argv.get(1).equals("-c");
  }
}
