package futago.platform;

import futago.command.Probe;
import futago.command.Run;
import java.util.stream.Stream;

/// The program on the nodes that tells people (`installer-resources/alert`): where it lies, and how
/// it is called.
public final class AlertProgram {
  public static final String PATH = "/usr/local/sbin/futago-alert";

  /// What a node without it answers.
  public static final String ABSENT = "absent";

  /// Prints a line for each way and each finding, with tabs between its words, and then `end`.
  public static final String STATE =
      "if [ -e %1$s ]; then %1$s state; else echo %2$s; fi".formatted(PATH, ABSENT);

  /// Whether a node has it.
  public static final Probe SET_UP = Probe.yesOrNo("alerts-set-up", "[ -e " + PATH + " ]");

  private AlertProgram() {}

  /// A call.
  public static Run call(String... words) {
    return Run.asRoot(Stream.concat(Stream.of(PATH), Stream.of(words)).toList());
  }
}
