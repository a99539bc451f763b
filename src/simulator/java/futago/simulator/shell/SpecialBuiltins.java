package futago.simulator.shell;

import static java.util.Map.entry;

import futago.simulator.machine.Launch;
import futago.simulator.machine.Launcher;
import futago.simulator.machine.NotModelledException;
import futago.simulator.machine.Signal;
import futago.simulator.machine.UsageException;
import futago.simulator.shell.Builtins.Builtin;
import futago.simulator.shell.Leave.What;
import java.util.List;
import java.util.Map;

/// The POSIX special builtins. Assignments that precede them persist, and a redirection error exits
/// the shell.
final class SpecialBuiltins {
  static final Map<String, Builtin> ALL =
      Map.ofEntries(
          entry(":", (_, _) -> 0),
          entry("exit", (shell, words) -> leave(What.SHELL, shell, words)),
          entry("return", (shell, words) -> leave(What.FUNCTION, shell, words)),
          entry("break", (_, words) -> loop(What.LOOP, words)),
          entry("continue", (_, words) -> loop(What.ROUND, words)),
          entry("eval", (shell, words) -> shell.runAll(String.join(" ", words))),
          entry(".", SpecialBuiltins::source),
          entry("exec", SpecialBuiltins::exec),
          entry("export", SpecialBuiltins::export),
          entry("unset", SpecialBuiltins::unset),
          entry("set", SpecialBuiltins::set),
          entry("shift", SpecialBuiltins::shift),
          entry("trap", SpecialBuiltins::trap));

  private SpecialBuiltins() {}

  private static int leave(What what, Interpreter shell, List<String> words) {
    String status = words.isEmpty() ? "" + shell.environment.status : words.getFirst();
    if (!status.matches("\\d{1,9}")) {
      throw new ShellException("Illegal number: " + status);
    }
    throw new Leave(what, Integer.parseInt(status) & 0xff);
  }

  private static int loop(What what, List<String> words) {
    if (!words.isEmpty()) {
      throw new NotModelledException("to leave several loops at once");
    }
    throw new Leave(what, 0);
  }

  private static int source(Interpreter shell, List<String> words) throws InterruptedException {
    String path = String.join(" ", words);
    if (!path.contains("/")) {
      throw new NotModelledException(". " + path);
    }
    String text =
        shell
            .environment
            .machine
            .files()
            .text(shell.environment.path(path))
            .orElseThrow(() -> new ShellException(".: cannot open " + path + ": No such file"));
    try {
      return shell.runAll(text);
    } catch (Leave leave) {
      if (leave.what() == What.FUNCTION) {
        return leave.status();
      }
      throw leave;
    }
  }

  private static int exec(Interpreter shell, List<String> words) throws InterruptedException {
    if (words.isEmpty()) {
      return 0;
    }
    Environment environment = shell.environment;
    Launcher launcher = environment.machine.launcher();
    Launch launch = environment.launch(words);
    if (launcher.find(launch).isEmpty()) {
      environment.machine.noteMissing(words);
      throw new Leave(What.SHELL, shell.notFound(1, words.getFirst()));
    }
    environment.traps.clear();
    throw new Leave(
        What.SHELL,
        environment.ownsProcess
            ? launcher.become(launch, environment.process, environment.name)
            : launcher.run(launch, environment.process, environment.name));
  }

  private static int export(Interpreter shell, List<String> words) {
    for (String word : words) {
      String[] parts = word.split("=", 2);
      String value =
          parts.length == 2
              ? parts[1]
              : shell
                  .environment
                  .get(word)
                  .orElseThrow(() -> new NotModelledException("export " + word + ", unset"));
      shell.environment.set(parts[0], value, true);
    }
    return 0;
  }

  private static int unset(Interpreter shell, List<String> words) {
    if (words.getFirst().startsWith("-")) {
      throw new NotModelledException("unset " + words.getFirst());
    }
    words.forEach(shell.environment.variables::remove);
    return 0;
  }

  /// Sets shell options, and then the positional parameters.
  private static int set(Interpreter shell, List<String> words) {
    Environment environment = shell.environment;
    int at = 0;
    for (; at < words.size() && words.get(at).matches("[-+][^-].*"); at++) {
      String option = words.get(at);
      if (!option.matches("[-+][efux]+")) {
        throw new NotModelledException("set " + option);
      }
      for (int i = 1; i < option.length(); i++) {
        if (option.startsWith("-")) {
          environment.options.add(option.charAt(i));
        } else {
          environment.options.remove(option.charAt(i));
        }
      }
    }
    if (at < words.size()) {
      int start = words.get(at).equals("--") ? at + 1 : at;
      environment.positional = List.copyOf(words.subList(start, words.size()));
    }
    return 0;
  }

  private static int shift(Interpreter shell, List<String> words) {
    int number = words.isEmpty() ? 1 : Integer.parseInt(words.getFirst());
    List<String> before = shell.environment.positional;
    if (number > before.size()) {
      throw new ShellException("shift: can't shift that many");
    }
    shell.environment.positional = before.subList(number, before.size());
    return 0;
  }

  private static int trap(Interpreter shell, List<String> words) {
    if (words.size() < 2 || words.getFirst().equals("-")) {
      throw new NotModelledException("trap " + String.join(" ", words));
    }
    for (String word : words.subList(1, words.size())) {
      String signal =
          word.equals("EXIT")
              ? word
              : Signal.of(word)
                  .map(Signal::name)
                  .orElseThrow(() -> new UsageException(1, word + ": bad trap"));
      shell.traps.set(signal, words.getFirst());
    }
    return 0;
  }
}
