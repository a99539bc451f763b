package futago.stage.backup;

import futago.command.Secret;
import futago.spec.ClusterSpec;
import futago.text.Message;
import java.util.Map;
import java.util.Optional;

/// The input for the backup steps, in addition to the spec.
///
/// @param secrets the secrets that the nodes should have
/// @param storedSecrets the secrets that the nodes currently have, by node
/// @param repositoryCheck the result of the repository check
/// @param recoverTo the recovery target for a database that is in the repository but not on the
///   nodes
/// @param awaitsAccount whether the nodes' login could not be tested, because the plan has yet to
///   create it on the witness, or to give the nodes its host keys

public record BackupInput(
    BackupSecrets secrets,
    Map<String, BackupSecrets> storedSecrets,
    RepositoryCheck repositoryCheck,
    RestorePoint recoverTo,
    boolean awaitsAccount,
    OffsiteLogin offsiteLogin) {
  /// The password of the off-site destination.
  ///
  /// @param password empty if it is unknown or not needed
  /// @param isNew whether the witness has another one, or none
  public record OffsiteLogin(Secret password, boolean isNew) {
    public static final OffsiteLogin NONE = new OffsiteLogin(Secret.of(""), false);
  }

  public BackupInput(
      BackupSecrets secrets,
      Map<String, BackupSecrets> storedSecrets,
      RepositoryCheck repositoryCheck,
      RestorePoint recoverTo) {
    this(secrets, storedSecrets, repositoryCheck, recoverTo, false, OffsiteLogin.NONE);
  }

  /// Returns input for a plan that is only displayed. The plan refuses to run, because the user has
  /// not seen an encryption key.
  public static BackupInput unchecked(ClusterSpec spec) {
    return refused(spec, Message.of("backups.untried"));
  }

  /// Returns input for a plan that refuses to run for the given reason.
  public static BackupInput refused(ClusterSpec spec, Message why) {
    return new BackupInput(
        BackupSecrets.NONE, Map.of(), RepositoryCheck.Failed.onBoth(spec, why), RestorePoint.LAST);
  }

  /// Returns a copy with a different recovery target.
  public BackupInput withTarget(RestorePoint point) {
    return new BackupInput(
        secrets, storedSecrets, repositoryCheck, point, awaitsAccount, offsiteLogin);
  }

  /// Returns a copy with an encryption key.
  public BackupInput withKey(Secret key) {
    var all = new BackupSecrets(key, secrets.login());
    return new BackupInput(
        all, storedSecrets, repositoryCheck, recoverTo, awaitsAccount, offsiteLogin);
  }

  /// Returns a copy with a password for the off-site destination.
  public BackupInput withOffsiteLogin(OffsiteLogin login) {
    return new BackupInput(
        secrets, storedSecrets, repositoryCheck, recoverTo, awaitsAccount, login);
  }

  /// Warns if the witness has lost the backups.
  public Optional<Message> lossWarning(ClusterSpec spec) {
    return Optional.of(Message.of(spec.offsite().isPresent() ? "offsite.lost" : "backups.lost"))
        .filter(_ -> awaitsAccount && isLost() && !isEmptyUnexplained());
  }

  /// Whether the nodes have the key of earlier backups, but the repository is empty.
  public boolean isLost() {
    return repositoryCheck instanceof RepositoryCheck.Empty
        && storedSecrets.values().stream().anyMatch(stored -> !stored.key().isEmpty());
  }

  /// See [RepositoryCheck.Empty#unexplained].
  boolean isEmptyUnexplained() {
    return repositoryCheck instanceof RepositoryCheck.Empty empty && empty.unexplained();
  }

  /// Whether the repository is empty and nobody has chosen its encryption key yet.
  public boolean needsNewKey() {
    return repositoryCheck instanceof RepositoryCheck.Empty && secrets.key().isEmpty();
  }
}
