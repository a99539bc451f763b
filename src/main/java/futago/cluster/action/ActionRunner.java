package futago.cluster.action;

import futago.cluster.model.Finding;
import futago.command.Action;
import futago.command.EditFile;
import futago.command.OnlyIf;
import futago.command.Reboot;
import futago.command.Run;
import futago.command.WaitFor;
import futago.command.WriteFile;
import futago.remote.CommandResult;
import futago.remote.OutputListener;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.remote.WaitPoll;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/// Runs the commands of an action on a node, in order.
///
/// @param clock the nodes' clock, which may be simulated
/// @param pause sleeps according to that clock
public record ActionRunner(InstantSource clock, Pause pause) {
  /// Sleeps between two polls.
  @FunctionalInterface
  public interface Pause {
    /// Sleeps for the given time.
    void sleep(Duration time) throws InterruptedException;
  }

  /// Runs the actions and stops at the first failure.
  ///
  /// @param output receives the command output
  /// @throws ActionFailedException if a command fails or a wait times out
  public void run(List<Action> actions, RemoteNode node, OutputListener output)
      throws ActionFailedException, RemoteException, InterruptedException {
    for (Action action : actions) {
      switch (action) {
        case Run run -> run(run, node, output);
        case WaitFor wait -> await(wait, node, output);
        case OnlyIf onlyIf -> {
          CommandResult result = node.run(onlyIf.test());
          if (!onlyIf.isValidStatus(result.status())) {
            throw failed(node, result);
          }
          if (result.succeeded()) {
            run(onlyIf.then(), node, output);
          }
        }
        case WriteFile _, EditFile _, Reboot _ ->
            throw new IllegalStateException("an action on the cluster writes no file: " + action);
      }
    }
  }

  private static void run(Run run, RemoteNode node, OutputListener output)
      throws ActionFailedException, RemoteException, InterruptedException {
    CommandResult result = node.run(run, output);
    if (!run.succeedsWith().contains(result.status())) {
      throw failed(node, result);
    }
  }

  private static ActionFailedException failed(RemoteNode node, CommandResult result) {
    return new ActionFailedException(
        Finding.of("cluster.failed.command", node.name(), result.status(), lastLineOf(result)));
  }

  private void await(WaitFor wait, RemoteNode node, OutputListener output)
      throws ActionFailedException, RemoteException, InterruptedException {
    Instant start = clock.instant();
    String printed = "";
    for (int attempt = 1; ; attempt++) {
      Duration elapsed = Duration.between(start, clock.instant());
      Optional<CommandResult> pollResult = WaitPoll.poll(node, wait, elapsed);
      Duration took = Duration.between(start, clock.instant()).minus(elapsed);
      String now = pollResult.map(ActionRunner::lastLineOf).orElse("");
      if (!now.isEmpty() && !now.equals(printed)) {
        output.line(OutputListener.Stream.OUT, now);
        printed = now;
      }
      if (pollResult.filter(CommandResult::succeeded).isPresent()) {
        return;
      }
      if (!clock.instant().isBefore(start.plus(wait.timeout()))) {
        throw new ActionFailedException(
            Finding.of(
                "cluster.failed.wait",
                node.name(),
                wait.what(),
                wait.timeout().toSeconds(),
                printed));
      }
      pause.sleep(wait.pauseAfter(attempt, took));
    }
  }

  /// Returns the last non-blank line of standard error, or of standard output if standard error is
  /// blank.
  private static String lastLineOf(CommandResult result) {
    String printed = result.error().isBlank() ? result.output() : result.error();
    return printed
        .lines()
        .filter(line -> !line.isBlank())
        .reduce("", (_, line) -> line.strip().replaceAll("\\p{Cntrl}+", " "));
  }
}
