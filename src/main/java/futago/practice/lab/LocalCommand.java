package futago.practice.lab;

import futago.text.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Runs a program on the host until it exits or times out.
final class LocalCommand {
  /// The timeout for a command that only queries the kernel or writes a small file.
  static final Duration SHORT_TIMEOUT = Duration.ofSeconds(30);

  static final int TIMED_OUT = 124;

  private static final int TAIL_LINES = 30;

  /// The result of a program.
  ///
  /// @param status the exit status; 124 after a timeout, as with timeout(1)
  /// @param output standard output and standard error, combined
  record Result(int status, String output) {
    boolean succeeded() {
      return status == 0;
    }
  }

  private LocalCommand() {}

  /// Runs a program and returns its result, regardless of the exit status.
  ///
  /// @throws LabException if the program cannot be started
  static Result run(Duration timeout, List<String> argv) throws LabException, InterruptedException {
    try {
      Path output = Files.createTempFile("futago-lab", ".out");
      try {
        int status = run(timeout, argv, output);
        return new Result(status, Files.readString(output).strip());
      } finally {
        Files.delete(output);
      }
    } catch (IOException e) {
      throw notRun(argv, e);
    }
  }

  /// Runs a program that must succeed.
  ///
  /// @return the program's output
  /// @throws LabException with the last lines of the output, if the program fails
  static String require(Duration timeout, List<String> argv)
      throws LabException, InterruptedException {
    Result result = run(timeout, argv);
    if (!result.succeeded()) {
      throw failed(argv, result.status(), result.output());
    }
    return result.output();
  }

  /// Runs a program that must succeed, and writes its output to a log file.
  ///
  /// @throws LabException with the last lines of the output, if the program fails
  static void requireLogged(Duration timeout, List<String> argv, Path log)
      throws LabException, InterruptedException {
    try {
      int status = run(timeout, argv, log);
      if (status != 0) {
        throw failed(argv, status, Files.readString(log));
      }
    } catch (IOException e) {
      throw notRun(argv, e);
    }
  }

  /// Removes a file, or a directory recursively.
  static void remove(Path path) throws LabException, InterruptedException {
    require(Duration.ofMinutes(2), List.of("rm", "-rf", "--one-file-system", path.toString()));
  }

  /// Returns the last lines of a text.
  static String tail(String text) {
    List<String> lines = text.strip().lines().toList();
    return String.join("\n", lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size()));
  }

  private static int run(Duration timeout, List<String> argv, Path output)
      throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(argv)
            .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      return process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)
          ? process.exitValue()
          : TIMED_OUT;
    } finally {
      if (process.isAlive()) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().waitFor();
      }
    }
  }

  private static LabException failed(List<String> argv, int status, String output) {
    return new LabException(
        Message.of("lab.commandFailed", String.join(" ", argv), status, tail(output)),
        Message.of("lab.commandFailed.cure"));
  }

  private static LabException notRun(List<String> argv, IOException e) {
    return new LabException(
        Message.of("lab.commandNotRun", argv.getFirst(), String.valueOf(e.getMessage())),
        Message.of("lab.commandFailed.cure"),
        e);
  }
}
