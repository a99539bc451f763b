package futago.cli.plan;

import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.operation.Proposal;
import futago.operation.TypedConfirmation;
import futago.operation.TypedConfirmation.Subject;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The confirmations that a command line gives. The user is prompted for the others.
///
/// @param yes whether to skip the yes/no question
/// @param texts the values of `--confirm`
public record ConsentOptions(boolean yes, List<String> texts) implements Consent {
  /// Returns the consent of a command that asks only for typed confirmations.
  public ConsentOptions withoutQuestion() {
    return new ConsentOptions(true, texts);
  }

  /// Returns the values that are meant for a subject, whether or not they are correct.
  public List<String> answersFor(Subject subject) {
    return texts.stream().filter(subject::fits).toList();
  }

  /// Returns the confirmed conflicts.
  public Set<String> conflictTokens() {
    return Set.copyOf(answersFor(Subject.CONFLICT));
  }

  @Override
  public void require(Cli cli, Proposal.Ready proposal) throws CliFailure {
    for (TypedConfirmation confirmation : proposal.confirmations()) {
      require(cli, confirmation);
    }
    if (yes || (proposal.isHarmless() && cli.context().prompter().isEmpty())) {
      return;
    }
    if (proposal.confirmations().stream().allMatch(each -> each.subject().isOverride())) {
      Consent.requireTerminal(cli);
    }
    if (proposal.confirmations().isEmpty()) {
      Consent.requireYes(cli, cli.text("cli.cluster.confirm"));
    }
  }

  /// With `--yes`, there is no prompt for an override.
  @Override
  public boolean mightOverride(boolean canPrompt) {
    return (canPrompt && !yes)
        || Stream.of(Subject.values())
            .anyMatch(subject -> subject.isOverride() && !answersFor(subject).isEmpty());
  }

  /// Requires the text of a confirmation. A wrong value on the command line is refused without a
  /// prompt, because the command might be aimed at the wrong cluster.
  public void require(Cli cli, TypedConfirmation confirmation) throws CliFailure {
    List<String> given = answersFor(confirmation.subject());
    if (given.isEmpty()) {
      String question = cli.texts().format(confirmation.question()) + " ";
      given =
          cli.context().prompter().flatMap(prompter -> prompter.line(question)).stream().toList();
    }
    if (given.stream().anyMatch(confirmation::accepts)) {
      return;
    }
    String expected = confirmation.expected();
    if (confirmation.subject() == Subject.CORRUPT_COPY) {
      // The restore that produced the copy has failed, and nothing has made up for that.
      throw new CliFailure(ExitStatus.FAILED, "backups.corrupt-copy.unconfirmed", expected);
    }
    throw new CliFailure(
        ExitStatus.REFUSED,
        given.isEmpty() ? "cli.operation.unconfirmed" : "cli.operation.mistyped",
        expected);
  }
}
