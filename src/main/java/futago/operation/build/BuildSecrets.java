package futago.operation.build;

import futago.command.Secret;
import futago.spec.ClusterSpec;
import futago.stage.backup.BackupInput;
import java.util.Map;

/// The secrets that a front end has collected for a build.
///
/// @param postgres the password of a new database, or {@link PostgresPassword#UNKNOWN}
/// @param fenceDevices the new passwords of the fence devices, by node name
/// @param alerts what {@link AlertSecrets} resolved
/// @param backups what {@link BackupAccess} resolved
public record BuildSecrets(
    Secret postgres,
    Map<String, Secret> fenceDevices,
    Map<String, Secret> alerts,
    BackupInput backups) {
  /// Returns the secrets of a cluster without backups and alerts, such as a simulated one.
  public static BuildSecrets of(
      ClusterSpec spec, Secret postgres, Map<String, Secret> fenceDevices) {
    return new BuildSecrets(postgres, fenceDevices, Map.of(), BackupInput.unchecked(spec));
  }
}
