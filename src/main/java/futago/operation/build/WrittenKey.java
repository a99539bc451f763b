package futago.operation.build;

import futago.command.Secret;
import futago.operation.PlanningException;
import futago.operation.SecretResolver;
import futago.stage.backup.BackupKey;
import futago.text.Message;
import java.util.Optional;

/// Obtains the encryption key from the user's paper, where no repository can test it yet.
public final class WrittenKey {
  private WrittenKey() {}

  /// Returns the key from the environment or a prompt.
  ///
  /// @param location where the backups are, for the prompt
  public static Secret require(SecretResolver secrets, String location)
      throws PlanningException, InterruptedException {
    var need =
        new SecretResolver.Need(
            BackupAccess.KEY,
            Message.of("backups.key.ask", location),
            typed ->
                Optional.of(Message.of("offsite.bad-key"))
                    .filter(_ -> BackupKey.read(typed).isEmpty()));
    return BackupKey.read(secrets.require(need, Message.of("offsite.no-key", BackupAccess.KEY)))
        .orElseThrow();
  }
}
