package futago.simulator.shell;

import futago.simulator.machine.Call;
import futago.simulator.machine.Machine;
import futago.simulator.machine.Program;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The `sh` program, which runs a script from `-c`, a file or standard input.
///
/// @param dialect the real shell to imitate
public record ShellProgram(Dialect dialect) implements Program {
  @Override
  public int run(Call call) throws InterruptedException {
    List<String> words = new ArrayList<>(call.arguments());
    String name = call.process().argv().getFirst();
    boolean onlyReads = words.indexOf("-n") == 0;
    if (onlyReads) {
      words.removeFirst();
    }
    boolean plain = words.isEmpty() || !words.getFirst().startsWith("-");
    String option = plain ? "" : words.removeFirst();
    String script;
    if (option.equals("-c")) {
      script = words.removeFirst();
      name = words.isEmpty() ? name : words.removeFirst();
    } else if (plain && !words.isEmpty()) {
      name = words.removeFirst();
      Optional<String> file = call.machine().files().text(call.path(name));
      if (file.isEmpty()) {
        return call.fail(127, "0: cannot open " + name + ": No such file");
      }
      if (!onlyReads && name.startsWith("/") && call.machine().program(name).isPresent()) {
        // The simulator has a model of this script.
        return call.become(call.launch().calling(call.arguments()));
      }
      script = file.get();
    } else if (plain || option.equals("-s")) {
      try {
        script = new String(call.in().readAllBytes(), StandardCharsets.UTF_8);
      } catch (IOException e) {
        return call.fail(2, "0: " + e.getMessage());
      }
    } else {
      return Machine.notModelled(call);
    }
    var environment = new Environment(call.machine(), dialect, call.launch(), call.process(), name);
    environment.positional = List.copyOf(words);
    var interpreter = new Interpreter(environment);
    return interpreter.toItsEnd(
        () -> onlyReads ? interpreter.readAll(script) : interpreter.runAll(script));
  }
}
