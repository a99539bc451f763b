package futago.operation.recover;

import futago.command.Secret;
import futago.operation.ClusterContext;
import futago.operation.PlanningException;
import futago.remote.RemoteException;
import futago.spec.BackupRepository;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.spec.WitnessSpec;
import futago.stage.backup.BackupSecrets;
import futago.stage.backup.OffsiteProgram;
import futago.stage.backup.StoredSpec;
import futago.text.Message;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What a recovery without the cluster's machines needs, and so goes on the recovery sheet.
///
/// @param repositoryPassword the secret access key of a repository on S3
/// @param offsitePassword the password of the off-site destination, if it needs one
public record RecoverySecrets(
    Secret key, Optional<Secret> repositoryPassword, Optional<Secret> offsitePassword) {
  /// Reads them from a cluster that has backups.
  ///
  /// @throws PlanningException if the backups or the off-site copy are not set up yet
  public static RecoverySecrets read(ClusterContext cluster)
      throws PlanningException, RemoteException, InterruptedException {
    ClusterSpec spec = cluster.spec();
    BackupSecrets held;
    try {
      held = on(cluster, spec.firstNode());
    } catch (RemoteException _) {
      held = on(cluster, spec.secondNode());
    }
    Optional<Secret> offsite = Optional.empty();
    if (spec.offsite().isPresent()) {
      offsite = new OffsiteProgram(spec).password(cluster.nodes().get(WitnessSpec.NAME));
      if (offsite.isEmpty()) {
        throw notSetUp();
      }
    }
    boolean isOnS3 = repository(cluster).kind() == BackupRepository.Kind.S3;
    return new RecoverySecrets(
        held.key(),
        Optional.of(held.login()).filter(_ -> isOnS3),
        offsite.filter(password -> !password.isEmpty()));
  }

  private static BackupSecrets on(ClusterContext cluster, NodeSpec node)
      throws PlanningException, RemoteException, InterruptedException {
    // A cluster of Futago 1.0.0 stores no cluster.json until the next apply.
    if (!cluster.probe(node, List.of(StoredSpec.EXISTS)).yes(StoredSpec.EXISTS)) {
      throw notSetUp();
    }
    return BackupSecrets.on(cluster.nodes().get(node.name()), repository(cluster))
        .filter(held -> !held.key().isEmpty())
        .orElseThrow(RecoverySecrets::notSetUp);
  }

  private static BackupRepository repository(ClusterContext cluster) {
    return cluster.spec().backup().orElseThrow().repository();
  }

  private static PlanningException notSetUp() {
    return SpecRecovery.unusable(Stream.of(Message.of("sheet.not-set-up")));
  }
}
