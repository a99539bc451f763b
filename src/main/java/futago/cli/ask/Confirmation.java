package futago.cli.ask;

import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import java.util.Optional;

/// A question that has to be answered with yes.
public final class Confirmation {
  private Confirmation() {}

  /// Has the cluster's name typed, unless an option gave it.
  ///
  /// @param unasked the text for when nobody is there to type it
  /// @throws CliFailure if it is not
  public static void requireName(
      Cli cli, String name, Optional<String> given, String question, String unasked)
      throws CliFailure {
    Optional<String> typed =
        given.or(() -> cli.context().prompter().flatMap(prompter -> prompter.line(question)));
    if (typed.isEmpty()) {
      throw new CliFailure(ExitStatus.REFUSED, unasked, name);
    }
    if (!typed.get().strip().equals(name)) {
      throw new CliFailure(ExitStatus.REFUSED, "cli.remove.other-name", name);
    }
  }

  /// Asks the person; where there is nobody to ask, what was typed is enough.
  ///
  /// @throws CliFailure if the answer is anything but yes
  public static void require(Cli cli, String question) throws CliFailure {
    if (cli.context().prompter().isEmpty()) {
      return;
    }
    String answer = cli.context().prompter().get().line(question + " ").orElse("").strip();
    if (!answer.equalsIgnoreCase("yes") && !answer.equalsIgnoreCase("y")) {
      throw new CliFailure(ExitStatus.CANCELLED, "cli.confirm.no");
    }
  }
}
