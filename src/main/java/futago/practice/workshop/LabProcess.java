package futago.practice.workshop;

import futago.text.FileErrors;
import futago.text.Message;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// Runs `futago lab` in a child process. For a user other than root, the lab's commands enter
/// namespaces, which a running Java process cannot do.
final class LabProcess {
  private static final int LINES_IN_AN_ERROR = 12;

  private final Map<String, String> environment;
  private final String lab;
  private final Set<Process> running = ConcurrentHashMap.newKeySet();

  /// @param environment the variables that locate the user's labs
  LabProcess(Map<String, String> environment, String lab) {
    this.environment = environment;
    this.lab = lab;
  }

  /// Returns the command that starts this Futago again.
  private static List<String> thisFutago() {
    String launcher = System.getProperty("jpackage.app-path");
    return launcher != null
        ? List.of(launcher)
        : List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            "futago.app.Futago");
  }

  /// Runs a subcommand to its end.
  ///
  /// @param output receives each line that the command prints
  /// @throws PracticeException with the last lines, if the command fails
  void run(Locale language, Consumer<String> output, String... arguments)
      throws PracticeException, InterruptedException {
    var last = new ArrayDeque<String>();
    try {
      Process process = builder(language, arguments).start();
      running.add(process);
      var _ = process.onExit().thenAccept(running::remove);
      try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
          output.accept(line);
          last.addLast(line);
          if (last.size() > LINES_IN_AN_ERROR) {
            last.removeFirst();
          }
        }
      }
      if (process.waitFor() != 0) {
        throw new PracticeException(
            Message.of("workshop.lab.failed", String.join("\n", last)), null);
      }
    } catch (IOException e) {
      throw new PracticeException(Message.of("workshop.lab.failed", FileErrors.reason(e)), e);
    }
  }

  /// Kills the subcommands that are still running, which releases the lab's lock. The machines are
  /// not their descendants and keep running.
  void abort() {
    for (Process process : running) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }

  /// Starts a subcommand that goes on if this process exits.
  Process detach(String... arguments) throws IOException {
    return builder(Locale.ENGLISH, arguments)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .start();
  }

  private ProcessBuilder builder(Locale language, String... arguments) {
    var command = new ArrayList<>(thisFutago());
    command.addAll(List.of("--lang", language.getLanguage(), "lab"));
    command.addAll(List.of(arguments));
    command.addAll(List.of("--name", lab));
    var builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectInput(Path.of("/dev/null").toFile());
    builder.environment().putAll(environment);
    builder.environment().put("LC_ALL", "C.UTF-8");
    // With this variable, a packaged launcher takes itself for its own second stage.
    builder.environment().remove("_JPACKAGE_LAUNCHER");
    return builder;
  }
}
