package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.engine.JournalReader;
import futago.engine.RunEvent;
import futago.engine.StepId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/// A `futago` child process, observed through its journal.
final class FutagoRun {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private final Process process;
  private final Path log;
  private final Path state;
  private final String cluster;
  private final List<Path> before;

  private FutagoRun(Process process, Path log, Path state, String cluster, List<Path> before) {
    this.process = process;
    this.log = log;
    this.state = state;
    this.cluster = cluster;
    this.before = before;
  }

  /// The launch settings for a `futago` process.
  ///
  /// @param command the command line before the arguments
  /// @param environment the environment variables, including secrets
  /// @param state a dedicated directory for the journals
  /// @param cluster the cluster name
  record Launch(List<String> command, Map<String, String> environment, Path state, String cluster) {
    FutagoRun start(List<String> arguments) throws IOException {
      Files.createDirectories(state);
      Path journals = state.resolve("futago");
      List<Path> before = JournalReader.all(journals, cluster);
      Path log = Files.createTempFile(state, "output-", ".log");
      var builder =
          new ProcessBuilder(
                  java.util.stream.Stream.concat(
                          command.stream(), Unattended.confirmed(arguments).stream())
                      .toList())
              .redirectErrorStream(true)
              .redirectInput(Path.of("/dev/null").toFile())
              .redirectOutput(log.toFile());
      builder.environment().putAll(environment);
      builder.environment().put("XDG_STATE_HOME", state.toAbsolutePath().toString());
      builder.environment().put("LANG", "C.UTF-8");
      return new FutagoRun(builder.start(), log, journals, cluster, before);
    }
  }

  /// Returns the journal's events so far. A journal with a truncated last line must also be
  /// readable.
  List<RunEvent> events() throws IOException {
    Optional<Path> journal = journal();
    return journal.isPresent() ? JournalReader.read(journal.get()) : List.of();
  }

  private Optional<Path> journal() throws IOException {
    return JournalReader.all(state, cluster).stream()
        .filter(file -> !before.contains(file))
        .findFirst();
  }

  /// Waits until the events match or the process exits.
  ///
  /// @return whether the events matched
  boolean await(Predicate<List<RunEvent>> happens) throws IOException, InterruptedException {
    while (process.isAlive()) {
      if (happens.test(events())) {
        return true;
      }
      TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL.toMillis());
    }
    return false;
  }

  /// Matches once the run has started the given step or a later one.
  static Predicate<List<RunEvent>> hasReached(String step) {
    return events -> {
      List<StepId> steps = steps(events);
      int from = steps.indexOf(StepId.of(step));
      return events.stream()
          .filter(RunEvent.Started.class::isInstance)
          .anyMatch(event -> from >= 0 && steps.indexOf(((RunEvent.Started) event).step()) >= from);
    };
  }

  private static List<StepId> steps(List<RunEvent> events) {
    return events.isEmpty() ? List.of() : ((RunEvent.RunStarted) events.getFirst()).steps();
  }

  /// Kills the process with SIGKILL after a delay.
  ///
  /// @return false if the process had already exited
  boolean killAfter(Duration time) throws InterruptedException {
    if (process.waitFor(time.toMillis(), TimeUnit.MILLISECONDS)) {
      return false;
    }
    process.destroyForcibly();
    return process.waitFor() == 128 + 9;
  }

  /// Waits for the process to exit.
  ///
  /// @return the exit status
  int end(Duration deadline) throws Exception {
    boolean ended = process.waitFor(deadline.toMillis(), TimeUnit.MILLISECONDS);
    if (!ended) {
      process.destroyForcibly();
    }
    assertThat(ended).as("it ended within " + deadline + ":\n" + output()).isTrue();
    return process.exitValue();
  }

  String output() throws IOException {
    return Files.readString(log, StandardCharsets.UTF_8);
  }

  /// Describes the last action that the journal shows as started.
  String lastStartedAction() throws IOException {
    return events().stream()
        .filter(RunEvent.ActionStarted.class::isInstance)
        .map(event -> (RunEvent.ActionStarted) event)
        .reduce((_, last) -> last)
        .map(event -> "%s on %s #%d".formatted(event.step().value(), event.node(), event.index()))
        .orElse("before the first action");
  }
}
