package futago.endtoend;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Answers the yes/no question for the tests, which run `futago` without a terminal.
final class Unattended {
  /// The commands that might stop the database or remove something. Drills are left to their tests.
  private static final Set<String> DISRUPTIVE =
      Set.of(
          "apply",
          "import",
          "remove",
          "repair",
          "restore",
          "serve-old-data",
          "standby",
          "stop",
          "switchover",
          "update",
          "upgrade");

  private Unattended() {}

  /// Returns the arguments of `futago`, with `--yes` if the command might need it.
  static List<String> confirmed(List<String> arguments) {
    return DISRUPTIVE.contains(arguments.getFirst()) && !arguments.contains("--yes")
        ? Stream.concat(arguments.stream(), Stream.of("--yes")).toList()
        : arguments;
  }
}
