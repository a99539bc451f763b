package futago.simulator.shell;

import futago.simulator.machine.Launch;
import futago.simulator.machine.Launcher;
import futago.simulator.machine.UsageException;
import futago.simulator.shell.Builtins.Builtin;
import futago.simulator.shell.Environment.Variable;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/// Runs simple commands: assignments, functions, builtins and external programs.
final class SimpleCommands {
  private final Environment environment;
  private final Interpreter interpreter;
  private final Expander expander;

  SimpleCommands(Environment environment, Interpreter interpreter, Expander expander) {
    this.environment = environment;
    this.interpreter = interpreter;
    this.expander = expander;
  }

  int run(Command.Simple command) throws InterruptedException {
    environment.process.checkAlive();
    interpreter.substitutionStatus = 0;
    List<String> words = expander.fields(command.words());
    if (environment.has('x') && !words.isEmpty()) {
      environment.descriptors.output(2).println("+ " + String.join(" ", words));
    }
    String name = words.isEmpty() ? "" : words.getFirst();
    Command function = environment.functions.get(name);
    boolean special = function == null && SpecialBuiltins.ALL.containsKey(name);
    boolean lasting = words.isEmpty() || special;
    var before = new HashMap<String, Optional<Variable>>();
    var redirections = new Redirections(environment);
    try {
      redirections.apply(command.redirections(), expander);
      for (Command.Assignment each : command.assignments()) {
        String value = expander.text(each.value());
        if (!lasting) {
          before.putIfAbsent(
              each.name(), Optional.ofNullable(environment.variables.get(each.name())));
        }
        environment.set(each.name(), value, !lasting);
      }
      if (words.isEmpty()) {
        return interpreter.substitutionStatus;
      }
      if (function != null) {
        return call(function, words.subList(1, words.size()));
      }
      if (words.equals(List.of("exec")) || environment.only.equals(Optional.of(command))) {
        // A bare `exec`, or a fork created only for this command, never needs the original
        // descriptors again.
        redirections.keep();
      }
      return runWords(words, command.line());
    } catch (IOException e) {
      if (special) {
        throw new ShellException(e.getMessage());
      }
      interpreter.complain(command.line(), e.getMessage());
      return environment.dialect.failure();
    } finally {
      before.forEach((each, variable) ->
          variable.ifPresentOrElse(
              was -> environment.variables.put(each, was),
              () -> environment.variables.remove(each)));
      redirections.undo();
    }
  }

  private int call(Command function, List<String> arguments) throws InterruptedException {
    List<String> before = environment.positional;
    environment.positional = List.copyOf(arguments);
    try {
      return interpreter.run(function);
    } catch (Leave leave) {
      if (leave.what() != Leave.What.FUNCTION) {
        throw leave;
      }
      return leave.status();
    } finally {
      environment.positional = before;
    }
  }

  /// Runs a builtin or an external program and waits for it.
  int runWords(List<String> words, int line) throws InterruptedException {
    String name = words.getFirst();
    Optional<Builtin> builtin = Builtins.find(name);
    if (builtin.isEmpty()) {
      return program(words, line);
    }
    try {
      return builtin.get().run(interpreter, words.subList(1, words.size()));
    } catch (UsageException e) {
      interpreter.complain(line, name + ": " + e.getMessage());
      return e.status();
    } catch (IOException e) {
      interpreter.complain(line, name + ": " + e.getMessage());
      return 1;
    }
  }

  private int program(List<String> words, int line) throws InterruptedException {
    Launch launch = environment.launch(words);
    Launcher launcher = environment.machine.launcher();
    if (launcher.find(launch).isEmpty()) {
      environment.machine.noteMissing(words);
      return interpreter.notFound(line, words.getFirst());
    }
    environment.descriptors.flush();
    return launcher.run(launch, environment.process, environment.name);
  }
}
