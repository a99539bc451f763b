package futago.platform.program;

import futago.command.Probe;
import futago.command.Run;
import java.util.stream.Stream;

/// Path and invocation of `futago-alert`, the node program that sends alerts
/// (`installer-resources/alert`).
public final class AlertProgram {
  public static final String PATH = "/usr/local/sbin/futago-alert";

  /// The output of {@link #STATE} on a node where the program is not installed.
  public static final String ABSENT = "absent";

  /// Prints one tab-separated line for each notification channel and each finding, and then `end`.
  public static final String STATE =
      "if [ -e %1$s ]; then %1$s state; else echo %2$s; fi".formatted(PATH, ABSENT);

  /// Checks whether the program is installed on a node.
  public static final Probe SET_UP = Probe.yesOrNo("alerts-set-up", "[ -e " + PATH + " ]");

  private AlertProgram() {}

  /// Returns a command that runs the program as root with the given arguments.
  public static Run call(String... arguments) {
    return Run.asRoot(Stream.concat(Stream.of(PATH), Stream.of(arguments)).toList());
  }
}
