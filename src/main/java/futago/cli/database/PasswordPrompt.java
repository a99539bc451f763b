package futago.cli.database;

import futago.cli.ask.SecretPrompt;
import futago.cli.context.Cli;
import futago.command.Secret;
import futago.operation.PlanningException;
import futago.operation.SecretResolver;
import futago.operation.database.NewPassword;
import futago.text.Message;
import java.util.Optional;

/// Takes a login's new password from the environment, or asks for it twice.
final class PasswordPrompt implements NewPassword {
  private static final String VARIABLE = "FUTAGO_LOGIN_PASSWORD";

  private final Cli cli;
  private final SecretResolver resolver;
  private final boolean isDryRun;

  PasswordPrompt(Cli cli, boolean isDryRun) {
    this.cli = cli;
    this.resolver = SecretPrompt.resolver(cli);
    this.isDryRun = isDryRun;
  }

  @Override
  public Secret of(String login) throws PlanningException, InterruptedException {
    if (isDryRun) {
      return Secret.password();
    }
    Message missing =
        cli.context().prompter().isPresent()
            ? Message.of("cli.postgres.empty")
            : Message.of("cli.postgres.unasked", VARIABLE, login);
    Secret first =
        resolver.require(
            new SecretResolver.Need(
                VARIABLE,
                Message.of("cli.postgres.ask", login),
                password -> NewPassword.problem(password, login)),
            missing);
    Secret second =
        resolver.require(
            new SecretResolver.Need(
                VARIABLE, Message.of("cli.postgres.again"), _ -> Optional.empty()),
            missing);
    if (!second.equals(first)) {
      throw PlanningException.invalidInput(Message.of("cli.postgres.differ"));
    }
    return first;
  }
}
