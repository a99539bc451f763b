package futago.simulator.shell;

import futago.simulator.machine.BrokenPipeException;
import futago.simulator.machine.NotModelledException;
import futago.simulator.machine.Signal;
import java.util.Optional;
import java.util.stream.Collectors;

/// A shell's traps for signals and `EXIT`.
final class Traps {
  private final Environment environment;
  private final Interpreter interpreter;

  Traps(Environment environment, Interpreter interpreter) {
    this.environment = environment;
    this.interpreter = interpreter;
  }

  /// Whether a signal is trapped and therefore does not terminate the shell.
  boolean catches(Signal signal) {
    return signal != Signal.KILL && environment.traps.containsKey(signal.name());
  }

  /// Sets a trap.
  ///
  /// @param signal a signal name or `EXIT`
  /// @param action a script; empty to ignore the signal
  void set(String signal, String action) {
    environment.traps.put(signal, action);
    if (signal.equals(Signal.PIPE.name())) {
      environment.descriptors.ignoreBrokenPipes(action.isEmpty());
    }
    if (environment.ownsProcess) {
      environment.process.catches(
          environment.traps.keySet().stream()
              .flatMap(each -> Signal.of(each).stream())
              .collect(Collectors.toSet()));
    }
  }

  /// Runs the trap for the pending signal, if any.
  void runPending() throws InterruptedException {
    Optional<Signal> signal = environment.process.pending();
    if (signal.isPresent() && catches(signal.get())) {
      environment.process.forgetSignal();
      int before = environment.status;
      interpreter.runAll(environment.traps.get(signal.get().name()));
      environment.status = before;
    }
  }

  /// Runs the body of a shell and converts `exit` and fatal errors to an exit status.
  int guard(Interpreter.Life life) throws InterruptedException {
    try {
      return life.live();
    } catch (Leave leave) {
      return leave.status();
    } catch (SyntaxException e) {
      interpreter.complain(e.line(), e.getMessage());
      return 2;
    } catch (NotModelledException e) {
      return interpreter.notModelled(e);
    } catch (ShellException e) {
      interpreter.complain(1, e.getMessage());
      return environment.dialect.failure();
    } catch (BrokenPipeException e) {
      if (!catches(Signal.PIPE)) {
        throw e;
      }
      return guard(() -> interpreter.runAll(environment.traps.get(Signal.PIPE.name())));
    }
  }

  /// Runs the `EXIT` trap.
  ///
  /// @return the shell's final exit status
  int atExit(int status) throws InterruptedException {
    String action = environment.traps.remove("EXIT");
    if (action == null || action.isEmpty()) {
      return status;
    }
    environment.status = status;
    return guard(() -> {
      interpreter.runAll(action);
      return status;
    });
  }
}
