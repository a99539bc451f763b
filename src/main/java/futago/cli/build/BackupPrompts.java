package futago.cli.build;

import futago.cli.ask.SecretPrompt;
import futago.cli.context.Cli;
import futago.command.Secret;
import futago.operation.build.BackupAccess;
import futago.operation.build.Site;
import futago.stage.backup.BackupKey;
import futago.text.Message;
import java.util.Optional;

/// Prompts for the backup secrets. A new encryption key is displayed as part of a prompt, so that
/// it appears only on the terminal and never in redirected output.
record BackupPrompts(Cli cli) implements BackupAccess.UserPrompt {
  /// Creates the backup repository access for a site.
  BackupAccess access(Site site) {
    return new BackupAccess(site, cli.context().environment(), cli.context().home());
  }

  @Override
  public Optional<Secret> secret(Message question) {
    return new SecretPrompt(cli).ask(question, Optional.empty()).filter(typed -> !typed.isEmpty());
  }

  @Override
  public boolean confirmSaved(Secret key) {
    String shown =
        "%s%n%n    %s%n%n%s: "
            .formatted(
                cli.text("backups.key.new"),
                BackupKey.formatForDisplay(key),
                cli.text("backups.key.type"));
    Optional<Secret> typed = cli.context().prompter().flatMap(prompter -> prompter.secret(shown));
    while (typed.isPresent() && !typed.flatMap(BackupKey::read).equals(Optional.of(key))) {
      typed = secret(Message.of("backups.key.mistyped"));
    }
    return typed.isPresent();
  }
}
