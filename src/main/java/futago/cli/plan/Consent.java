package futago.cli.plan;

import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.operation.Proposal;
import java.util.List;

/// Obtains the user's confirmation of an operation that has been announced.
@FunctionalInterface
public interface Consent {
  /// Prompts for the confirmation unless the command line has given it.
  ///
  /// @throws CliFailure if the operation is not confirmed
  void require(Cli cli, Proposal.Ready proposal) throws CliFailure;

  /// Whether the yes/no question has been answered in advance.
  default boolean yes() {
    return false;
  }

  /// Whether the user has given, or can still type, the confirmation that overrides a refusal.
  default boolean mightOverride(boolean canPrompt) {
    return false;
  }

  /// The consent for an operation that has been confirmed already, or needs no question. It does
  /// not cover typed confirmations.
  static ConsentOptions given() {
    return new ConsentOptions(true, List.of());
  }

  /// Refuses an operation that would need a yes/no question, if there is no terminal to ask on.
  static void requireTerminal(Cli cli) throws CliFailure {
    if (cli.context().prompter().isEmpty()) {
      throw new CliFailure(ExitStatus.REFUSED, "consent.unasked");
    }
  }

  /// Asks a yes/no question.
  ///
  /// @throws CliFailure if there is no terminal, or the answer is anything but yes
  static void requireYes(Cli cli, String question) throws CliFailure {
    requireTerminal(cli);
    String answer = cli.context().prompter().orElseThrow().line(question + " ").orElse("").strip();
    if (!answer.equalsIgnoreCase("yes") && !answer.equalsIgnoreCase("y")) {
      throw new CliFailure(ExitStatus.CANCELLED, "cli.confirm.no");
    }
  }
}
