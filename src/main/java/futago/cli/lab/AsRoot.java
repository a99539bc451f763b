package futago.cli.lab;

import futago.cli.context.Cli;
import futago.cli.context.ExitStatus;
import futago.practice.lab.Lab;
import futago.practice.lab.RootlessLab;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

/// Runs a lab operation as root. For an unprivileged user, it re-executes the command line inside
/// the lab's namespaces, where that user is root.
///
/// @param cli the CLI invocation
/// @param lab the lab
record AsRoot(Cli cli, Lab lab) {
  private static final Path THIS_PROCESS = Path.of("/proc/self");

  /// Runs the operation inside the lab's namespaces, or in this process if they are not needed or
  /// not running.
  int run(Callable<Integer> work) throws Exception {
    return run(work, List.of());
  }

  /// Runs the operation, appending extra arguments if the command line is re-executed.
  int run(Callable<Integer> work, List<String> more) throws Exception {
    Optional<List<String>> again =
        RootlessLab.isNeeded() ? lab.rootless().inside(commandLine(more)) : Optional.empty();
    // Flush so that earlier output appears before the child process's output.
    cli.context().out().flush();
    return again.isPresent() ? cli.context().programs().run(again.get(), Map.of()) : work.call();
  }

  /// Creates the namespaces if they are needed, and runs an operation that starts the lab.
  int bringUp(Callable<Integer> work) throws Exception {
    if (RootlessLab.isNeeded()) {
      lab.rootless().open();
    }
    return run(work);
  }

  /// Runs an operation that stops the lab, and removes the namespaces if it succeeds.
  int takeDown(Callable<Integer> work) throws Exception {
    int status = bringUp(work);
    if (RootlessLab.isNeeded() && status == ExitStatus.DONE) {
      lab.rootless().close();
    }
    return status;
  }

  private static List<String> commandLine(List<String> more) throws IOException {
    String raw = Files.readString(THIS_PROCESS.resolve("cmdline"), StandardCharsets.UTF_8);
    List<String> argv = new ArrayList<>(Arrays.asList(raw.split("\0", -1)));
    argv.removeLast();
    argv.set(0, THIS_PROCESS.resolve("exe").toRealPath().toString());
    argv.addAll(more);
    return argv;
  }
}
