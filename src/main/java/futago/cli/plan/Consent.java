package futago.cli.plan;

import futago.cli.ask.Confirmation;
import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.operation.Proposal;
import futago.text.AsciiNormalizer;
import java.util.Optional;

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

  /// The consent of a command that has `--yes`, and an option that overrides a refusal. With
  /// `--yes`, there is no prompt for the override.
  static Consent overriding(boolean yes, Optional<String> override) {
    return new Consent() {
      @Override
      public void require(Cli cli, Proposal.Ready proposal) throws CliFailure {
        ask(cli, proposal, yes, override);
      }

      @Override
      public boolean mightOverride(boolean canPrompt) {
        return override.isPresent() || (canPrompt && !yes);
      }
    };
  }

  /// The consent of a command that has the option `--yes`, which never replaces a typed
  /// confirmation.
  static Consent yes(boolean given) {
    return (cli, proposal) -> ask(cli, proposal, given, Optional.empty());
  }

  /// The consent of a command that has the option `--confirm`.
  static Consent typed(Optional<String> given) {
    return (cli, proposal) -> ask(cli, proposal, given.isPresent(), given);
  }

  private static void ask(Cli cli, Proposal.Ready proposal, boolean yes, Optional<String> typed)
      throws CliFailure {
    if (proposal.confirmation().isPresent()) {
      requireTyped(cli, proposal.confirmation().get(), typed);
    } else if (!yes) {
      Confirmation.require(cli, cli.text("cli.cluster.confirm"));
    }
  }

  /// Requires the text of a confirmation, and prompts for it unless an option has given it.
  static void requireTyped(Cli cli, Proposal.TypedConfirmation confirmation, Optional<String> typed)
      throws CliFailure {
    String question = cli.texts().format(confirmation.question()) + " ";
    Optional<String> answer =
        typed.or(() -> cli.context().prompter().flatMap(prompter -> prompter.line(question)));
    if (answer.isEmpty()) {
      throw new CliFailure(
          ExitStatus.REFUSED, "cli.operation.unconfirmed", confirmation.expected());
    }
    if (!confirmation.accepts(AsciiNormalizer.text(answer.get()))) {
      throw new CliFailure(ExitStatus.REFUSED, "cli.operation.mistyped", confirmation.expected());
    }
  }
}
