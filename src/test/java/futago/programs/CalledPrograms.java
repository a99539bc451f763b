package futago.programs;

import static java.util.Map.entry;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds the programs that shell scripts call. It looks behind programs such as `timeout`, into `sh
/// -c` and `trap`, and through functions that run their arguments. A program whose name is wholly
/// in a variable is not found.
final class CalledPrograms {
  private static final Set<String> BUILTINS =
      Set.of(
          """
          . : [ alias break builtin caller cd command compgen continue declare disown echo enable eval exec
          exit export false getopts hash jobs kill let local mapfile printf pwd read readarray readonly
          return set shift shopt source test trap true type ulimit umask unset wait
          """
              .strip()
              .split("\\s+"));

  /// A program that runs another one.
  ///
  /// @param operands how many words precede the command, apart from options
  /// @param options a pattern for the options that take the next word as their value
  private record Launcher(int operands, String options) {}

  private static final Map<String, Launcher> LAUNCHERS =
      Map.ofEntries(
          entry("choom", new Launcher(0, "-n")),
          entry("chroot", new Launcher(1, "")),
          entry("chrt", new Launcher(1, "")),
          entry("command", new Launcher(0, "")),
          entry("env", new Launcher(0, "-[uC]")),
          entry("exec", new Launcher(0, "-a")),
          entry("flock", new Launcher(1, "-[wE]|--wait|--timeout")),
          entry("ionice", new Launcher(0, "-[cnp]")),
          entry("nice", new Launcher(0, "-n")),
          entry("nohup", new Launcher(0, "")),
          entry("nsenter", new Launcher(0, "-t|--target")),
          entry("prlimit", new Launcher(0, "--pid")),
          entry("runuser", new Launcher(0, "-[ug]")),
          entry("setpriv", new Launcher(0, "--(re[ug]id|pdeathsig|inh-caps|bounding-set)")),
          entry("setsid", new Launcher(0, "")),
          entry("stdbuf", new Launcher(0, "-[ioe]")),
          entry("systemd-run", new Launcher(0, "-[pu]|--(unit|property|on-active|description)")),
          entry("timeout", new Launcher(1, "-[sk]")),
          entry("unshare", new Launcher(0, "")),
          entry("xargs", new Launcher(0, "-[adILnP]")));

  private static final Pattern PARAMETER = Pattern.compile("\\$(?:([1-9])|@(?::([1-9]))?)");
  private static final Pattern NAME =
      Pattern.compile("(?:\\$[^/]*(?:/[^/]*)*/)?(/?(?:[\\w.+-]+/)*[A-Za-z][\\w.+-]*)");

  private final Map<String, List<List<String>>> functions = new HashMap<>();

  /// Makes the functions of a script known. They replace earlier ones of the same names.
  CalledPrograms knowing(String script) {
    functions.putAll(ParsedScript.of(script).functions());
    return this;
  }

  /// Returns the programs of a script, by their names or absolute paths.
  Set<String> in(String script) {
    return of(List.of("eval", script));
  }

  /// Returns the programs of a command.
  Set<String> of(List<String> command) {
    var found = new TreeSet<String>();
    visit(command, Set.of(), found);
    return found;
  }

  /// @param callers the functions that are being looked through, which ends a recursion
  private void visit(List<String> command, Set<String> callers, Set<String> found) {
    if (command.isEmpty()) {
      return;
    }
    String first = command.getFirst();
    List<String> arguments = command.subList(1, command.size());
    if (functions.containsKey(first)) {
      visitFunction(first, arguments, callers, found);
      return;
    }
    Matcher name = NAME.matcher(first);
    if (name.matches() && !BUILTINS.contains(first)) {
      found.add(name.group(1));
    }
    String program = first.substring(first.lastIndexOf('/') + 1);
    visit(launched(program, arguments), callers, found);
    for (String script : scripts(program, arguments)) {
      try {
        knowing(script);
        ParsedScript.of(script).commands().forEach(each -> visit(each, callers, found));
      } catch (IllegalArgumentException e) {
        // No host has such a program, so it is reported together with the missing ones.
        found.add(e.getMessage());
      }
    }
  }

  /// Visits the function's commands that use its arguments, with those filled in.
  private void visitFunction(
      String name, List<String> arguments, Set<String> callers, Set<String> found) {
    var deeper = new HashSet<>(callers);
    if (!deeper.add(name)) {
      return;
    }
    List<String> left = arguments;
    for (List<String> command : functions.get(name)) {
      if (command.getFirst().equals("shift")) {
        left = from(left, command.getLast().matches("\\d") ? Integer.parseInt(command.get(1)) : 1);
      } else if (command.stream().anyMatch(word -> PARAMETER.matcher(word).find())) {
        visit(filledIn(command, left), deeper, found);
      }
    }
  }

  private static List<String> filledIn(List<String> command, List<String> arguments) {
    var words = new ArrayList<String>();
    for (String word : command) {
      String directory = word.substring(0, word.lastIndexOf('/') + 1);
      Matcher parameter = PARAMETER.matcher(word.substring(directory.length()));
      if (!parameter.matches()) {
        words.add(word);
      } else if (parameter.group(1) == null) {
        int first = parameter.group(2) == null ? 1 : Integer.parseInt(parameter.group(2));
        words.addAll(from(arguments, first - 1));
      } else {
        List<String> rest = from(arguments, Integer.parseInt(parameter.group(1)) - 1);
        words.add(directory + (rest.isEmpty() ? ParsedScript.UNKNOWN : rest.getFirst()));
      }
    }
    return words;
  }

  /// Returns the command that a program runs, or an empty list.
  private static List<String> launched(String program, List<String> arguments) {
    if (program.equals("find")) {
      return after("-exec", arguments);
    }
    Launcher launcher = LAUNCHERS.get(program);
    if (launcher == null || (program.equals("command") && arguments.contains("-v"))) {
      return List.of();
    }
    int index = 0;
    while (index < arguments.size() && arguments.get(index).matches("(?s)-.*|\\w+=.*")) {
      index += arguments.get(index).matches(launcher.options()) ? 2 : 1;
    }
    return from(arguments, index + launcher.operands());
  }

  /// Returns the arguments that a program runs as shell scripts.
  private static List<String> scripts(String program, List<String> arguments) {
    List<String> rest =
        switch (program) {
          case "sh", "bash", "su" -> after("-c", arguments);
          case "eval", "trap" -> arguments;
          default -> List.of();
        };
    return rest.stream().limit(1).filter(script -> !script.equals("-")).toList();
  }

  private static List<String> after(String option, List<String> words) {
    return words.contains(option) ? from(words, words.indexOf(option) + 1) : List.of();
  }

  private static List<String> from(List<String> words, int index) {
    return words.subList(Math.min(index, words.size()), words.size());
  }
}
