package futago.engine;

import futago.command.Action;
import futago.command.WaitFor;
import futago.remote.CommandResult;
import futago.remote.RemoteException;
import futago.text.Message;
import java.util.Optional;

/// Builds step failures with a message and a remedy for the user, with secrets masked.
record FailureFactory(Masker masker, Diagnosis diagnosis) {
  private static final int LAST_LINES = 40;
  private static final int LONGEST_SHOWN = 200;

  /// Builds the failure for a command that exited with an error status.
  StepFailedException command(StepId step, String node, Action action, CommandResult result) {
    ShownAction shown = masker.shown(action);
    String error = masker.text(result.error());
    String output = tail(masker.text(result.output()));
    return new StepFailedException(
        new StepFailure(
            step,
            node,
            Optional.of(shown),
            Optional.of(result.status()),
            error,
            output,
            switch (shown) {
              case ShownAction.Command command ->
                  Message.of(
                      "engine.failure.command", node, shortened(command.shown()), result.status());
              case ShownAction.Write write ->
                  Message.of("engine.failure.write", node, write.path(), result.status());
              case ShownAction.Edit edit ->
                  Message.of("engine.failure.edit", node, edit.path(), result.status());
              case ShownAction.Wait wait ->
                  Message.of("engine.failure.command", node, wait.what(), result.status());
              case ShownAction.Condition condition ->
                  Message.of(
                      "engine.failure.command", node, condition.condition(), result.status());
            },
            diagnosis.remedy(step, node, result.status(), error, output)));
  }

  /// Returns the output line that indicates a transient failure, if any.
  Optional<String> transientFailure(CommandResult result) {
    return Diagnosis.transientFailure(masker.text(result.error()), masker.text(result.output()));
  }

  /// Returns a message about the lock holder if the output of a poll shows that another process
  /// holds the package manager lock.
  Optional<Message> lockHeld(String node, WaitFor wait, CommandResult observed) {
    return Diagnosis.lockHolder(masker.text(observed.output()))
        .map(line -> Message.of("engine.delay.held", node, masker.message(wait.what()), line));
  }

  /// Builds the failure for a wait that timed out.
  ///
  /// @param last the result of the last poll; empty if no poll completed
  StepFailedException timeout(
      StepId step, String node, WaitFor wait, Optional<CommandResult> last) {
    String error = lastError(last);
    String output = lastOutput(last);
    String observed = output.isBlank() ? error : output;
    Message what = masker.message(wait.what());
    int seconds = Math.toIntExact(wait.timeout().toSeconds());
    Message problem =
        observed.isBlank()
            ? Message.of("engine.failure.wait-silent", node, what, seconds)
            : Message.of("engine.failure.wait", node, what, seconds, shortened(observed.strip()));
    Message remedy = diagnosis.remedyForTimeout(step, node, error + "\n" + output);
    return failedWait(step, node, wait, last, problem, remedy);
  }

  /// Builds the failure for a wait whose probe has shown no progress for its stall limit.
  StepFailedException stall(StepId step, String node, WaitFor wait, Optional<CommandResult> last) {
    int seconds = Math.toIntExact(wait.stallLimit().toSeconds());
    Message problem =
        Message.of("engine.failure.stall", node, masker.message(wait.what()), seconds);
    return failedWait(step, node, wait, last, problem, Message.of("engine.failure.stall-remedy"));
  }

  private StepFailedException failedWait(
      StepId step,
      String node,
      WaitFor wait,
      Optional<CommandResult> last,
      Message problem,
      Message remedy) {
    return new StepFailedException(
        new StepFailure(
            step,
            node,
            Optional.of(masker.shown(wait)),
            last.map(CommandResult::status),
            lastError(last),
            lastOutput(last),
            problem,
            remedy));
  }

  private String lastError(Optional<CommandResult> last) {
    return last.map(CommandResult::error).map(masker::text).orElse("");
  }

  private String lastOutput(Optional<CommandResult> last) {
    return last.map(CommandResult::output).map(masker::text).map(FailureFactory::tail).orElse("");
  }

  /// Builds the failure for a command that did not complete, for example because the connection
  /// broke.
  ///
  /// @param output the last lines that the command printed
  StepFailedException remote(
      StepId step, String node, Optional<Action> action, String output, RemoteException e) {
    return new StepFailedException(
        new StepFailure(
            step,
            node,
            action.map(masker::shown),
            Optional.empty(),
            "",
            output,
            masker.message(e.userMessage()),
            masker.message(e.remedy())));
  }

  /// Builds a failure that has its own explanation instead of command output.
  StepFailedException explained(
      StepId step, String node, Optional<Action> action, Message what, Message remedy) {
    return new StepFailedException(
        new StepFailure(
            step,
            node,
            action.map(masker::shown),
            Optional.empty(),
            "",
            "",
            masker.message(what),
            masker.message(remedy)));
  }

  /// Builds the failure for a node whose state could not be probed.
  StepFailedException probing(StepId step, String node, CommandResult result) {
    String error = masker.text(result.error());
    String output = tail(masker.text(result.output()));
    return new StepFailedException(
        new StepFailure(
            step,
            node,
            Optional.empty(),
            Optional.of(result.status()),
            error,
            output,
            Message.of("engine.failure.asking", node, result.status()),
            diagnosis.remedy(step, node, result.status(), error, "")));
  }

  private static String tail(String text) {
    var lines = text.lines().filter(line -> !ProgressReader.isMachineReadable(line)).toList();
    return String.join("\n", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()));
  }

  /// Truncates text to one short line for use in a message. The failure also carries the full text.
  private static String shortened(String text) {
    String first = text.lines().findFirst().orElse("");
    if (first.length() > LONGEST_SHOWN) {
      return first.substring(0, LONGEST_SHOWN) + " …";
    }
    return first.length() < text.length() ? first + " …" : first;
  }
}
