package futago.cli.ask;

import futago.cli.context.Cli;
import futago.command.Secret;
import futago.operation.SecretResolver;
import futago.text.Message;
import java.util.Optional;

/// Prompts for secrets on the terminal.
public record SecretPrompt(Cli cli) implements SecretResolver.Prompt {
  /// Returns a resolver that uses the process environment and the terminal.
  public static SecretResolver resolver(Cli cli) {
    return new SecretResolver(cli.context().environment(), new SecretPrompt(cli));
  }

  @Override
  public Optional<Secret> ask(Message question, Optional<Message> rejection) {
    rejection.ifPresent(why -> cli.err(cli.texts().format(why)));
    return cli.context()
        .prompter()
        .flatMap(prompter -> prompter.secret(cli.texts().format(question) + ": "));
  }
}
