package futago.operation.build;

import futago.command.Secret;
import futago.operation.PlanningException;
import futago.operation.SecretResolver;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import futago.spec.OffsiteLocation;
import futago.spec.WitnessSpec;
import futago.stage.backup.BackupInput.OffsiteLogin;
import futago.stage.backup.OffsiteProgram;
import futago.text.Message;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// Obtains the secret access key or the SFTP password of an off-site destination.
public final class OffsitePassword {
  public static final String VARIABLE = "FUTAGO_OFFSITE_PASSWORD";

  private static final Secret NONE = Secret.of("");
  private static final int MAX_LENGTH = 1000;

  private OffsitePassword() {}

  /// Returns the password from the environment, the witness or the user.
  public static OffsiteLogin resolve(Site site, SecretResolver secrets)
      throws PlanningException, RemoteException, InterruptedException {
    ClusterSpec spec = site.survey().spec();
    if (spec.offsite().filter(OffsiteLocation::needsPassword).isEmpty()) {
      return OffsiteLogin.NONE;
    }
    Optional<Secret> stored = new OffsiteProgram(spec).password(site.nodes().get(WitnessSpec.NAME));
    Secret password =
        stored.isPresent() && SecretResolver.given(secrets.environment(), VARIABLE).isEmpty()
            ? stored.get()
            : require(spec.offsite().orElseThrow(), secrets);
    return new OffsiteLogin(password, !stored.equals(Optional.of(password)));
  }

  /// Returns the password from the environment or the user; empty if the location needs none.
  public static Secret require(OffsiteLocation place, SecretResolver secrets)
      throws PlanningException, InterruptedException {
    if (!place.needsPassword()) {
      return NONE;
    }
    Message question = Message.of("offsite.ask." + place.kind().id(), place.text());
    return stripped(
        secrets.require(
            new SecretResolver.Need(VARIABLE, question, OffsitePassword::validate),
            Message.of("offsite.no-password", place.text(), VARIABLE)));
  }

  private static Optional<Message> validate(Secret typed) {
    Secret password = stripped(typed);
    return Optional.of(Message.of("offsite.bad-password", MAX_LENGTH))
        .filter(_ -> password.isEmpty() || !password.isOneLine() || password.length() > MAX_LENGTH);
  }

  private static Secret stripped(Secret typed) {
    return Secret.of(new String(typed.reveal(), StandardCharsets.UTF_8).strip());
  }
}
