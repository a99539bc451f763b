package futago.cli.operation;

import futago.cli.ask.Confirmation;
import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.operation.Proposal;
import java.util.Optional;

/// The confirmation that the command line gives in advance.
///
/// @param yes whether `--yes` was given; it never replaces a typed confirmation
/// @param typed the value of `--confirm`
public record Consent(boolean yes, Optional<String> typed) {
  /// The consent of a command that has the option `--yes`.
  public static Consent yes(boolean given) {
    return new Consent(given, Optional.empty());
  }

  /// The consent of a command that has the option `--confirm`.
  public static Consent typed(Optional<String> given) {
    return new Consent(false, given);
  }

  /// Prompts for the confirmation unless the command line has given it.
  ///
  /// @throws CliFailure if the operation is not confirmed
  void require(Cli cli, Proposal.Ready proposal) throws CliFailure {
    if (proposal.confirmation().isPresent()) {
      requireTyped(cli, proposal.confirmation().get());
    } else if (!yes && typed.isEmpty()) {
      Confirmation.require(cli, cli.text("cli.cluster.confirm"));
    }
  }

  private void requireTyped(Cli cli, Proposal.TypedConfirmation confirmation) throws CliFailure {
    String question = cli.texts().format(confirmation.question()) + " ";
    Optional<String> answer =
        typed.or(() -> cli.context().prompter().flatMap(prompter -> prompter.line(question)));
    if (answer.isEmpty()) {
      throw new CliFailure(
          ExitStatus.REFUSED, "cli.operation.unconfirmed", confirmation.expected());
    }
    if (!confirmation.accepts(answer.get())) {
      throw new CliFailure(ExitStatus.REFUSED, "cli.operation.mistyped", confirmation.expected());
    }
  }
}
