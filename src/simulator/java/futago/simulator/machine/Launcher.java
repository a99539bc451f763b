package futago.simulator.machine;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Starts the programs of a machine.
public final class Launcher {
  /// Exit status for a command that is not found.
  public static final int NOT_FOUND = 127;

  /// Exit status for a file that exists but is not executable.
  public static final int NOT_EXECUTABLE = 126;

  private static final int BUG = 70;

  private final Machine machine;

  Launcher(Machine machine) {
    this.machine = machine;
  }

  /// The exit status and captured output of a command.
  public record Outcome(int status, String output, String error) {}

  /// Runs a command as root, with no parent process, and waits for it.
  public Outcome run(String input, String... argv) throws InterruptedException {
    return run("root", input.getBytes(StandardCharsets.UTF_8), List.of(argv));
  }

  /// Runs a command with no parent process and waits for it.
  public Outcome run(String user, byte[] input, List<String> argv) throws InterruptedException {
    return run(user, input, argv, Map.of(), _ -> {});
  }

  /// Runs a command with no parent process and additional environment variables, and waits for it.
  ///
  /// @param started receives the process once it has started
  public Outcome run(
      String user,
      byte[] input,
      List<String> argv,
      Map<String, String> variables,
      Consumer<SimProcess> started)
      throws InterruptedException {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    int status;
    try (var descriptors =
        Descriptors.of(
            OpenFiles.reading(new ByteArrayInputStream(input)),
            OpenFiles.writing(out),
            OpenFiles.writing(err))) {
      Launch launch = login(user, argv, descriptors);
      for (Map.Entry<String, String> variable : variables.entrySet()) {
        launch = launch.with(variable.getKey(), variable.getValue());
      }
      status = run(launch, () -> {}, started);
    }
    return new Outcome(
        status, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
  }

  /// Builds the launch parameters for a command in a fresh login session.
  public Launch login(String user, List<String> argv, Descriptors descriptors) {
    Account account = Account.of(machine, user);
    return new Launch(
        user,
        argv,
        Map.of(
            "PATH",
            "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
            "HOME",
            account.home(),
            "USER",
            user,
            "LOGNAME",
            user,
            "SHELL",
            account.shell()),
        account.home(),
        022,
        descriptors);
  }

  /// Runs a command with no parent process and waits for it.
  ///
  /// @param connectionCutter drops the connection that started the command
  /// @param started receives the process once it has started
  public int run(Launch launch, Runnable connectionCutter, Consumer<SimProcess> started)
      throws InterruptedException {
    SimProcess process = machine.processes().start(launch, connectionCutter);
    started.accept(process);
    return run(launch, process);
  }

  /// Runs a child command and waits for it.
  ///
  /// @param askedBy the program name that prefixes the error if the command is not found
  public int run(Launch launch, SimProcess parent, String askedBy) throws InterruptedException {
    parent.checkAlive();
    if (find(launch).isEmpty()) {
      return missing(launch, askedBy);
    }
    return run(launch, machine.processes().start(parent, launch));
  }

  private int missing(Launch launch, String askedBy) {
    machine.noteMissing(launch.argv());
    launch
        .descriptors()
        .output(2)
        .println(askedBy + ": " + launch.argv().getFirst() + ": No such file or directory");
    return NOT_FOUND;
  }

  /// Replaces the program that a process is running, as `exec` does.
  ///
  /// @param askedBy the program name that prefixes the error if the command is not found
  public int become(Launch launch, SimProcess process, String askedBy) throws InterruptedException {
    process.checkAlive();
    Optional<Program> program = find(launch);
    if (program.isEmpty()) {
      return missing(launch, askedBy);
    }
    process.become(launch);
    int status = machine.faults().run(program.get(), new Call(machine, launch, process));
    process.checkAlive();
    return status;
  }

  private int run(Launch launch, SimProcess process) throws InterruptedException {
    var call = new Call(machine, launch, process);
    try {
      int status = machine.faults().run(find(launch).orElseThrow(), call);
      process.checkAlive();
      return status;
    } catch (InterruptedException | EndedException e) {
      if (process.pending().isEmpty()) {
        throw (InterruptedException) new InterruptedException().initCause(e);
      }
      return process.pending().get().status();
    } catch (BrokenPipeException e) {
      return Signal.PIPE.status();
    } catch (RuntimeException | StackOverflowError e) {
      machine.noteUnknown(String.join(" ", launch.argv()) + ": " + e);
      call.err().println(call.name() + ": error in the simulator: " + e);
      return BUG;
    } finally {
      launch.descriptors().flush();
      machine.processes().end(process);
    }
  }

  /// Resolves a command to an installed program or a script in the machine's file system.
  public Optional<Program> find(Launch launch) {
    String word = launch.argv().getFirst();
    String path =
        word.contains("/") && !word.startsWith("/") ? launch.directory() + "/" + word : word;
    Optional<Program> program = machine.command(path);
    if (program.isPresent() || word.isEmpty()) {
      return program;
    }
    return paths(launch)
        .flatMap(each -> machine.command(each).or(() -> script(each)).stream())
        .findFirst();
  }

  /// The candidate paths of a command, in search order.
  private static Stream<String> paths(Launch launch) {
    String word = launch.argv().getFirst();
    String path = word.contains("/") ? "" : launch.environment().getOrDefault("PATH", "");
    return Stream.of(path.split(":", -1))
        .map(each -> (each.isEmpty() ? launch.directory() : each) + "/" + word)
        .map(each -> word.startsWith("/") ? word : each)
        .filter(each -> each.startsWith("/"));
  }

  /// Resolves a command to its path, like `command -v`.
  ///
  /// @return empty if the command is not found
  public Optional<String> whereIs(Launch launch) {
    String word = launch.argv().getFirst();
    if (word.contains("/")) {
      return find(launch).map(_ -> word);
    }
    return paths(launch)
        .filter(this::isThere)
        .findFirst()
        .or(() -> machine.program(word).map(_ -> "/usr/bin/" + word));
  }

  private boolean isThere(String path) {
    return machine.program(path).isPresent()
        || machine
            .files()
            .find(path)
            .filter(file -> file.isFile() && (file.mode() & 0111) != 0)
            .isPresent();
  }

  private Optional<Program> script(String path) {
    Optional<FileEntry> file = machine.files().find(path).filter(FileEntry::isFile);
    if (file.isEmpty()) {
      return Optional.empty();
    }
    if ((file.get().mode() & 0111) == 0) {
      return Optional.of(call -> {
        call.err().println(call.process().argv().getFirst() + ": Permission denied");
        return NOT_EXECUTABLE;
      });
    }
    List<String> interpreter = new ArrayList<>(List.of("/bin/sh"));
    String text = new String(file.get().content(), StandardCharsets.UTF_8);
    if (text.startsWith("#!")) {
      interpreter =
          new ArrayList<>(
              List.of(text.lines().findFirst().orElse("").substring(2).strip().split("\\s+", 2)));
    }
    interpreter.add(path);
    List<String> start = List.copyOf(interpreter);
    return Optional.of(call -> {
      List<String> argv = new ArrayList<>(start);
      argv.addAll(call.arguments());
      return call.become(call.launch().calling(argv));
    });
  }
}
