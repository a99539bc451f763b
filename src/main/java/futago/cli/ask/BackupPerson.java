package futago.cli.ask;

import futago.cli.context.Cli;
import futago.command.Secret;
import futago.site.BackupAccess;
import futago.site.Site;
import futago.stage.backup.BackupKey;
import futago.text.Message;
import java.util.Optional;

/// Asks the person at the terminal for the secrets of the backups. A new key is part of a question,
/// so that it is on the terminal alone and in no output that is kept.
public record BackupPerson(Cli cli) implements BackupAccess.Person {
  /// The way to a site's backups.
  public BackupAccess access(Site site) {
    return new BackupAccess(site, cli.context().environment(), cli.context().home());
  }

  @Override
  public Optional<Secret> secret(Message question) {
    return cli.context()
        .prompter()
        .flatMap(prompter -> prompter.secret(cli.texts().say(question) + ": "))
        .filter(typed -> !typed.isEmpty());
  }

  @Override
  public boolean keeps(Secret key) {
    String shown =
        "%s%n%n    %s%n%n%s: "
            .formatted(
                cli.text("backups.key.new"), BackupKey.forPaper(key), cli.text("backups.key.type"));
    Optional<Secret> typed = cli.context().prompter().flatMap(prompter -> prompter.secret(shown));
    while (typed.isPresent() && !typed.flatMap(BackupKey::read).equals(Optional.of(key))) {
      typed = secret(Message.of("backups.key.mistyped"));
    }
    return typed.isPresent();
  }
}
