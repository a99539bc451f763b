package futago.cli.plan;

import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.operation.Proposal;
import futago.operation.TypedConfirmation;
import futago.operation.TypedConfirmation.Subject;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The confirmations that a command line gives. The user is prompted for the others.
///
/// @param yes whether to skip the yes/no question
/// @param answers the values of the options that replace typed confirmations
public record ConsentOptions(boolean yes, Map<Subject, String> answers) implements Consent {
  /// Adds the value of the option that confirms a subject, if it was given.
  public ConsentOptions with(Subject subject, Optional<String> value) {
    var all = new HashMap<>(answers);
    value.ifPresent(text -> all.put(subject, text));
    return new ConsentOptions(yes, Map.copyOf(all));
  }

  @Override
  public void require(Cli cli, Proposal.Ready proposal) throws CliFailure {
    for (TypedConfirmation confirmation : proposal.confirmations()) {
      require(cli, confirmation);
    }
    if (proposal.confirmations().isEmpty() && !yes) {
      Consent.requireYes(cli, cli.text("cli.cluster.confirm"));
    }
  }

  /// With `--yes`, there is no prompt for an override.
  @Override
  public boolean mightOverride(boolean canPrompt) {
    return answers.containsKey(Subject.DISK_DIFFERENCES) || (canPrompt && !yes);
  }

  /// Requires the text of a confirmation, and prompts for it unless an option has given it.
  public void require(Cli cli, TypedConfirmation confirmation) throws CliFailure {
    String question = cli.texts().format(confirmation.question()) + " ";
    Subject subject = confirmation.subject();
    Optional<String> answer =
        Optional.ofNullable(answers.get(subject))
            .or(() -> cli.context().prompter().flatMap(prompter -> prompter.line(question)));
    if (answer.filter(confirmation::accepts).isPresent()) {
      return;
    }
    String expected = confirmation.expected();
    if (subject == Subject.CORRUPT_COPY) {
      // The restore that produced the copy has failed, and nothing has made up for that.
      throw new CliFailure(ExitStatus.FAILED, "backups.corrupt-copy.unconfirmed", expected);
    }
    throw answer.isEmpty()
        ? new CliFailure(
            ExitStatus.REFUSED, "cli.operation.unconfirmed", optionFor(subject), expected)
        : new CliFailure(ExitStatus.REFUSED, "cli.operation.mistyped", expected);
  }

  private static String optionFor(Subject subject) {
    return switch (subject) {
      case CLUSTER, OLD_NODE -> "--confirm";
      case STANDBY_NODE -> "--overwrite";
      case DISK_DIFFERENCES -> "--accept-differences";
      case CORRUPT_COPY -> "--accept-corruption";
      case CONFLICT -> "--erase";
    };
  }
}
