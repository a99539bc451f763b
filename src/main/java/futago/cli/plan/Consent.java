package futago.cli.plan;

import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.operation.Proposal;
import java.util.List;
import java.util.Map;

/// Obtains the user's confirmation of an operation that has been announced.
@FunctionalInterface
public interface Consent {
  /// Prompts for the confirmation unless the command line has given it.
  ///
  /// @throws CliFailure if the operation is not confirmed
  void require(Cli cli, Proposal.Ready proposal) throws CliFailure;

  /// Whether the user has given, or can still type, the confirmation that overrides a refusal.
  default boolean mightOverride(boolean canPrompt) {
    return false;
  }

  /// The consent for an operation that has been confirmed already, or needs no question. It does
  /// not cover typed confirmations.
  static ConsentOptions given() {
    return new ConsentOptions(true, List.of(), Map.of());
  }

  /// Asks a yes/no question. If standard input is no terminal, the command line counts as consent.
  ///
  /// @throws CliFailure if the answer is anything but yes
  static void requireYes(Cli cli, String question) throws CliFailure {
    if (cli.context().prompter().isEmpty()) {
      return;
    }
    String answer = cli.context().prompter().get().line(question + " ").orElse("").strip();
    if (!answer.equalsIgnoreCase("yes") && !answer.equalsIgnoreCase("y")) {
      throw new CliFailure(ExitStatus.CANCELLED, "cli.confirm.no");
    }
  }
}
