package futago.stage.backup;

import futago.spec.ClusterSpec;
import futago.text.Message;
import java.util.Map;

/// What the steps for backups are made from, besides the spec.
///
/// @param secrets what the nodes are to have
/// @param held what they have, by node
/// @param trial what the repository is like
/// @param recoverTo how far a database is brought back that is in the repository and not on the
///   nodes
public record BackupInput(
    BackupSecrets secrets, Map<String, BackupSecrets> held, Trial trial, RestorePoint recoverTo) {
  /// For a plan that is only shown. It refuses to run: nobody has seen a key.
  public static BackupInput untried(ClusterSpec spec) {
    return refused(spec, Message.of("backups.untried"));
  }

  /// For a plan that says why it cannot run.
  public static BackupInput refused(ClusterSpec spec, Message why) {
    return new BackupInput(
        BackupSecrets.NONE, Map.of(), Trial.Failed.onBoth(spec, why), RestorePoint.LAST);
  }

  /// The same, back to another moment.
  public BackupInput to(RestorePoint point) {
    return new BackupInput(secrets, held, trial, point);
  }
}
