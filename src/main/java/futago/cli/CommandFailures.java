package futago.cli;

import futago.cli.ask.TimeSpan;
import futago.cli.cluster.StatusCommand;
import futago.cli.context.Cli;
import futago.cli.context.CliError;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.context.RemoteFailures;
import futago.engine.NoSuchStepException;
import futago.log.DebugLog;
import futago.operation.PlanningException;
import futago.practice.lab.LabException;
import futago.remote.RemoteException;
import futago.text.FileErrors;
import futago.text.Message;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/// Maps usage errors and exceptions to error messages and exit statuses.
record CommandFailures(Cli cli) implements IParameterExceptionHandler, IExecutionExceptionHandler {
  @Override
  public int handleParseException(ParameterException failure, String[] arguments) {
    CommandLine command = failure.getCommandLine();
    String name = command.getCommandSpec().qualifiedName();
    if (command.getCommand() instanceof StatusCommand && List.of(arguments).contains("--check")) {
      return StatusCommand.reportUsageError(cli, usage(failure));
    }
    cli.fail(new CliFailure(ExitStatus.BAD_INPUT, List.of(CliError.of(usage(failure)))));
    List<String> similar =
        failure instanceof CommandLine.UnmatchedArgumentException unmatched
            ? unmatched.getSuggestions()
            : List.of();
    if (!similar.isEmpty()) {
      cli.report("cli.usage.similar", String.join(", ", similar));
    }
    cli.report("cli.usage.help", name + " --help");
    return ExitStatus.BAD_INPUT;
  }

  private static Message usage(ParameterException failure) {
    return switch (failure) {
      case CommandLine.UnmatchedArgumentException unmatched ->
          Message.of("cli.usage.unknown", String.join(" ", unmatched.getUnmatched()));
      case CommandLine.MissingParameterException missing ->
          Message.of(
              "cli.usage.missing",
              missing.getMissing().stream()
                  .map(CommandFailures::label)
                  .collect(Collectors.joining(", ")));
      case CommandLine.OverwrittenOptionException twice ->
          Message.of("cli.usage.twice", label(twice.getOverwritten()));
      case ParameterException invalid
          when invalid.getCause() instanceof TimeSpan.InvalidException ->
          Message.of("duration.invalid", label(invalid.getArgSpec()), invalid.getValue());
      default -> Message.of("cli.usage.other", failure.getMessage());
    };
  }

  private static String label(ArgSpec argument) {
    return switch (argument) {
      case CommandLine.Model.OptionSpec option -> documentedName(option);
      default -> argument.paramLabel();
    };
  }

  /// An option lists its short name, its long name, and then any older spelling.
  private static String documentedName(CommandLine.Model.OptionSpec option) {
    return Stream.of(option.names())
        .filter(name -> name.startsWith("--"))
        .findFirst()
        .orElseThrow();
  }

  @Override
  public int handleExecutionException(
      Exception failure, CommandLine command, ParseResult arguments) {
    return fail(failure);
  }

  /// Prints the error message for a failure.
  ///
  /// @return the exit status
  int fail(Throwable failure) {
    return cli.fail(asFailure(failure));
  }

  /// Reports an uncaught exception of a background thread. The command continues.
  void internalError(Throwable error) {
    cli.fail(asInternalError(error));
  }

  private static CliFailure asInternalError(Throwable error) {
    return new CliFailure(ExitStatus.FAILED, List.of(CliError.of(DebugLog.internalError(error))));
  }

  private static CliFailure asFailure(Throwable failure) {
    return switch (failure) {
      case CliFailure expected -> expected;
      case RemoteException remote -> RemoteFailures.of(remote);
      case LabException lab ->
          new CliFailure(ExitStatus.FAILED, List.of(CliError.of(lab.userMessage(), lab.remedy())));
      case PlanningException planning ->
          new CliFailure(
              exitStatus(planning.kind()), planning.problems().stream().map(CliError::of).toList());
      case NoSuchStepException unknown ->
          new CliFailure(ExitStatus.BAD_INPUT, List.of(CliError.of(unknown.userMessage())));
      case InterruptedException _ -> new CliFailure(ExitStatus.CANCELLED, "cli.failure.cancelled");
      case InvalidPathException name ->
          new CliFailure(ExitStatus.BAD_INPUT, "cli.failure.path", name.getInput());
      case IOException io ->
          new CliFailure(ExitStatus.FAILED, "cli.failure.io", FileErrors.reason(io));
      default -> asInternalError(failure);
    };
  }

  private static int exitStatus(PlanningException.Kind kind) {
    return switch (kind) {
      case INVALID_INPUT -> ExitStatus.BAD_INPUT;
      case NEWER_CLUSTER -> ExitStatus.REFUSED;
      case UNSUPPORTED_HOST -> ExitStatus.FAILED;
      case UNANSWERED -> ExitStatus.REFUSED;
    };
  }
}
