package futago.simulator.shell;

import futago.simulator.machine.Descriptors;
import futago.simulator.machine.Launch;
import futago.simulator.machine.Machine;
import futago.simulator.machine.SimProcess;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The state that a shell keeps between commands. A subshell works on a copy.
final class Environment {
  /// A shell variable.
  ///
  /// @param exported whether child processes inherit it
  record Variable(String value, boolean exported) {}

  final Machine machine;
  final Dialect dialect;
  final String user;
  final String name;
  final int pid;
  final Map<String, Variable> variables = new HashMap<>();
  final Map<String, Command> functions = new HashMap<>();
  final Map<String, String> traps = new HashMap<>();
  final Set<Character> options = new HashSet<>();
  final List<Thread> jobs = new ArrayList<>();
  SimProcess process;

  /// Whether this shell has its own process instead of sharing that of its parent shell.
  boolean ownsProcess;

  Descriptors descriptors;
  List<String> positional = List.of();
  String directory;
  int umask;
  int status;
  int backgroundPid;

  /// The single command that this fork was created to run, if any.
  Optional<Command> only = Optional.empty();

  /// @param name the value of `$0`
  Environment(Machine machine, Dialect dialect, Launch launch, SimProcess process, String name) {
    this.machine = machine;
    this.dialect = dialect;
    this.user = launch.user();
    this.process = process;
    this.pid = process.pid();
    this.ownsProcess = true;
    this.name = name;
    this.directory = machine.files().real(launch.directory());
    this.umask = launch.umask();
    this.descriptors = launch.descriptors().copy();
    launch.environment().forEach((each, value) -> set(each, value, true));
    variables.remove("IFS");
    set("PWD", directory, false);
    set("PPID", Integer.toString(process.parentPid()), false);
  }

  private Environment(Environment other) {
    machine = other.machine;
    dialect = other.dialect;
    user = other.user;
    name = other.name;
    pid = other.pid;
    variables.putAll(other.variables);
    functions.putAll(other.functions);
    options.addAll(other.options);
    other.traps.entrySet().stream()
        .filter(trap -> trap.getValue().isEmpty())
        .forEach(ignored -> traps.put(ignored.getKey(), ""));
    process = other.process;
    descriptors = other.descriptors.copy();
    positional = other.positional;
    directory = other.directory;
    umask = other.umask;
    status = other.status;
    backgroundPid = other.backgroundPid;
  }

  /// Copies the state for a subshell, which must close its copy of the descriptors.
  Environment fork() {
    return new Environment(this);
  }

  boolean has(char option) {
    return options.contains(option);
  }

  Optional<String> get(String variable) {
    return Optional.ofNullable(variables.get(variable)).map(Variable::value);
  }

  /// The field separators (`IFS`).
  String separators() {
    return get("IFS").orElse(" \t\n");
  }

  /// Sets a variable.
  ///
  /// @param export whether to export it; an exported variable stays exported either way
  void set(String variable, String value, boolean export) {
    Variable before = variables.get(variable);
    variables.put(variable, new Variable(value, export || (before != null && before.exported())));
  }

  /// Resolves a path against the working directory.
  String path(String path) {
    return path.startsWith("/") ? path : (directory.equals("/") ? "" : directory) + "/" + path;
  }

  /// Builds the launch parameters for an external program.
  Launch launch(List<String> argv) {
    var exported = new HashMap<String, String>();
    variables.forEach((each, variable) -> {
      if (variable.exported()) {
        exported.put(each, variable.value());
      }
    });
    return new Launch(user, argv, exported, directory, umask, descriptors);
  }
}
