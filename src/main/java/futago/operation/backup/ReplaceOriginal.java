package futago.operation.backup;

import futago.engine.Stage;
import futago.operation.Proposal;
import futago.operation.TypedConfirmation;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import futago.stage.backup.BackupStages;
import futago.text.Message;
import java.util.Optional;

/// Makes a restored cluster the repository's writer, and verifies its first backup with a restore
/// drill.
///
/// @param confirmed whether the user has confirmed this as part of a disaster recovery
public record ReplaceOriginal(boolean confirmed) implements BackupOperation {
  @Override
  public String name() {
    return "restore --replace-original";
  }

  @Override
  public Proposal propose(BackupState state) throws RemoteException, InterruptedException {
    Stage stage = BackupStages.replaceOriginal();
    Proposal.Ready ready =
        (confirmed ? state.ready(stage) : state.ready(stage, announcement(state.spec())))
            .followedBy(() ->
                state.hasBothNodes() ? Optional.of(new RestoreDrill(false)) : Optional.empty());
    return confirmed
        ? ready.withoutConsent()
        : state.forThisDatabase(ready).confirmedByTyping(TypedConfirmation.ofCluster(state.spec()));
  }

  /// Describes what it means to replace the original.
  static Message announcement(ClusterSpec spec) {
    return Message.of("backups.replace-original", spec.name());
  }
}
